import { transportConformance, type TransportFactory } from '@lolraft/raft-testkit';
import { LinkProxy } from '@lolraft/raft-testkit/link';
import { GrpcClientTransport, GrpcTransport } from '@lolraft/transport-grpc';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { before, describe, it } from 'mocha';

const listen = '127.0.0.1:0';
const FACTORIES: Readonly<Record<string, TransportFactory>> = {
  WebSockets: { create: () => new WsTransport({ listen }), createClient: () => new WsClientTransport() },
  gRPC: { create: () => new GrpcTransport({ listen }), createClient: () => new GrpcClientTransport() },
};

for (const [name, factory] of Object.entries(FACTORIES)) {
  describe(`long and slow links over ${name}`, () => {
    const required = transportConformance(factory).map(({ title }) => title);
    const cases = transportConformance({ ...factory, link: (address, shape) => LinkProxy.start(address, shape) })
      .filter(({ title }) => !required.includes(title))
      .flatMap((group) => group.cases);
    let runs: Promise<void>[];

    // The cases mostly wait, so they run at the same time.
    before(async function () {
      this.timeout(Math.max(...cases.map(({ timeout }) => timeout)));
      runs = cases.map(({ run }) => run());
      await Promise.allSettled(runs);
    });

    it('are tested only if the factory has a link', () => void expect(cases).to.have.length(10));
    for (const [i, { title }] of cases.entries()) it(title, () => runs[i]);
  });
}
