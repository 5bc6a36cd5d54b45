import dns from 'node:dns';
import { ClosedError, clusterId, nodeId, storeId, UnavailableError, type TransportHandlers } from '@lolraft/raft-core';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { GrpcTransport, type GrpcTransportOptions } from '../src/index.js';

const IDENTITY = {
  cluster: clusterId('c'.repeat(32)),
  node: nodeId('a'),
  store: storeId('d'.repeat(32)),
  incarnation: 1,
  clusterVersionMin: 1,
  clusterVersionMax: 1,
};
const nothing = (): undefined => undefined;
const HANDLERS = { onCall: nothing, onRefused: nothing } as unknown as TransportHandlers;

describe('a node whose own name does not resolve', () => {
  const { lookup } = dns;
  let failures = 0;
  let transport: GrpcTransport;

  beforeEach(() => {
    failures = Infinity;
    const late = (_name: string, ...rest: unknown[]): void => {
      const error = Object.assign(new Error('getaddrinfo ENOTFOUND'), { code: 'ENOTFOUND' });
      if (failures-- > 0) setImmediate(rest.at(-1) as (error: Error) => void, error);
      else Reflect.apply(lookup, dns, ['127.0.0.1', ...rest]);
    };
    Object.assign(dns, { lookup: late });
  });
  afterEach(async () => {
    Object.assign(dns, { lookup });
    await transport.close();
  });

  function start(options: GrpcTransportOptions): Promise<unknown> {
    transport = new GrpcTransport({ listen: 'late.test:0', insecure: true, onWarning: nothing, ...options });
    return transport.start(IDENTITY, HANDLERS).catch((error: unknown) => error);
  }

  it('warns once, and listens when it resolves', async () => {
    failures = 20;
    const warnings: string[] = [];
    const timings = { reconnect: { first: 1, cap: 1 } };
    expect(await start({ timings, onWarning: (text) => warnings.push(text) })).to.equal(undefined);
    expect(warnings.filter((text) => /late\.test.*Waiting up to 60 s/.test(text))).to.have.length(1);
    expect(await transport.isOpen(transport.address.replace('late.test', '127.0.0.1'))).to.equal(true);
  });

  it('stops waiting when it is closed', async () => {
    const timings = { reconnect: { first: 1e9, cap: 1e9 }, resolveTimeout: 1e9 };
    expect(await start({ timings, onWarning: () => void transport.close() })).to.be.instanceOf(ClosedError);
  });

  it('fails after the time limit, and says what to do', async () => {
    const error = await start({ timings: { resolveTimeout: 20 } });
    expect(error).to.be.instanceOf(UnavailableError);
    expect(String(error)).to.match(/late\.test.*within 0\.02 s: correct it/);
  });
});
