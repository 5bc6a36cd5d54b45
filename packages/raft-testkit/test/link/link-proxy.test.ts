import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { rejection } from '../../src/conformance/transport/waiting.js';
import { LinkProxy } from '../../src/link/index.js';

describe('LinkProxy', () => {
  let server: Server;
  let link: LinkProxy;
  const echo = (bytes: Buffer): Promise<Buffer> => buffer(connect(link.port, '127.0.0.1').end(bytes));

  beforeEach(async () => {
    server = createServer({ allowHalfOpen: true }, (socket) => socket.on('error', () => socket.destroy()).pipe(socket));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    link = await LinkProxy.start(`ws://127.0.0.1:${(server.address() as AddressInfo).port}/raft`);
  });

  afterEach(async () => {
    await link.close();
    server.close();
  });

  it('keeps the scheme and path of its target', () => {
    expect(link.address).to.equal(`ws://127.0.0.1:${link.port}/raft`);
  });

  it('delivers and counts all bytes before the close, and never earlier than its shape allows', async () => {
    link.set({ roundTrip: 40, dialDelay: 30, rate: 4_000_000 });
    const [sent, start] = [randomBytes(600_000), performance.now()];
    expect(sent.equals(await echo(sent))).to.equal(true);
    // A busy machine cannot break a lower bound.
    expect(performance.now() - start).to.be.at.least(30 + 2 * 40 + 150);
    expect([link.bytes, link.connections]).to.deep.equal([{ up: 600_000, down: 600_000 }, 1]);
    await until(() => link.open.length === 0, 'both ends are closed');
  });

  it('applies a new rate to bytes that already wait', async () => {
    link.set({ rate: 100 });
    const echoed = echo(randomBytes(100_000));
    await until(() => link.bytes.down > 0, 'a byte is back');
    expect(link.bytes.up).to.be.below(10_000);
    link.set({ rate: Infinity });
    expect(await echoed).to.have.length(100_000);
  });

  it('holds one direction until it is released', async () => {
    const socket = connect(link.port, '127.0.0.1');
    await until(() => link.connections === 1, 'it is accepted');
    const [connection] = link.open;
    connection?.hold('down', true);
    socket.end('held');
    await until(() => link.bytes.up === 4, 'the bytes are at the server');
    await echo(Buffer.from('x'));
    expect(link.bytes).to.deep.equal({ up: 5, down: 1 });
    connection?.hold('down', false);
    expect(String(await buffer(socket))).to.equal('held');
  });

  it('closes a connection that its target refuses', async () => {
    server.close();
    expect(await buffer(connect(link.port, '127.0.0.1'))).to.have.length(0);
  });

  it('refuses an invalid shape or target', async () => {
    for (const shape of [{ rate: 0 }, { rate: Number.NaN }, { roundTrip: -1 }, { dialDelay: Infinity }]) {
      expect(() => link.set(shape)).to.throw(InvalidArgumentError);
    }
    for (const target of ['7001', 'ws://127.0.0.1', '127.0.0.1:70000']) {
      expect(await rejection(target, LinkProxy.start(target))).to.be.instanceOf(InvalidArgumentError);
    }
  });
});
