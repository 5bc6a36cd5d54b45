import { DEFAULT_GROUP, type ServiceRequest } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { ClientMemory } from '../src/server/client-memory.js';
import { linked } from './support/linked.js';

const KEEP_ALIVE = { interval: 1e9, timeout: 1e9 };

/** A client of a node whose accounts may each hold 50,000 bytes. The node's responses have `responseBytes`. */
function connect(responseBytes = 0) {
  const used = { now: 0, most: 0 };
  const memory: ClientMemory = {
    openAccount: () => ({
      allows: (bytes) => bytes <= 50_000,
      add: (bytes) => {
        used.now += bytes;
        used.most = Math.max(used.most, used.now);
      },
    }),
  };
  const onCall = () => Promise.resolve({ type: 'write', index: 1, value: new Uint8Array(responseBytes) } as const);
  const { client, served } = linked({ onCall, onDuplex: () => expect.fail() }, {}, { duplex: true }, memory);
  const write = (bytes: number): Promise<unknown> =>
    client
      .call({ type: 'write', group: DEFAULT_GROUP, session: 0, sequence: 0, window: 0, payload: new Uint8Array(bytes) })
      .catch((error: unknown) => error);
  return { client, served, used, write };
}

describe('a budget for all clients', () => {
  it('counts requests and responses while they are in flight', async () => {
    for (const [request, response] of [
      [40_000, 0],
      [0, 40_000],
    ] as const) {
      const { client, used, write } = connect(response);
      expect(await write(request)).to.include({ index: 1 });
      expect(used.most).to.be.at.least(40_000);
      expect(used.now).to.equal(0);
      await client.close();
    }
  });

  it('refuses a request before it runs, and a response with the outcome unknown', async () => {
    const { client, write } = connect(60_000);
    expect(await write(60_000)).to.include({ code: 'OVERLOADED', outcome: 'not_applied' });
    expect(await write(0)).to.include({ code: 'UNAVAILABLE', outcome: 'unknown' });
    await client.close();
  });

  it('runs writes in order, and only as many at once as can reserve their responses', async () => {
    const value = new Uint8Array(100_000);
    const order: number[] = [];
    const open = { now: 0, most: 0 };
    const memory: ClientMemory = {
      openAccount: () => ({ allows: () => true, add: () => undefined }),
      responseBytes: ({ payload }) => (payload.length % 2 === 0 ? value.length + 1_000 : 0),
    };
    const onCall = async (request: ServiceRequest) => {
      const number = request.type === 'write' ? request.payload.length : -1;
      order.push(number);
      if (number % 2 === 1) return { type: 'write', index: 1, value: new Uint8Array() } as const;
      open.most = Math.max(open.most, ++open.now);
      await new Promise((resolve) => setImmediate(resolve));
      open.now--;
      return { type: 'write', index: 1, value } as const;
    };
    const { client } = linked(
      { onCall, onDuplex: () => expect.fail() },
      { maxAnswerBytes: 1e6 },
      { duplex: true },
      memory,
    );
    const numbers = Array.from({ length: 60 }, (_, i) => i);
    const terms = { type: 'write', group: DEFAULT_GROUP, session: 0, sequence: 0, window: 0 } as const;
    await Promise.all(numbers.map((i) => client.call({ ...terms, payload: new Uint8Array(i) })));
    expect([order, open.most]).to.deep.equal([numbers, 2]);
    await client.close();
  });

  it('ends a connection whose unfinished message has no memory', async () => {
    const { client, served, used } = connect();
    served.onUnfinished(60_000);
    await client.closed;
    expect(used.now).to.equal(0);
  });

  it('keeps a message that advances for minutes, and ends one that trickles, also without a budget', async () => {
    const { client, served } = linked({});
    for (let minute = 1; minute <= 5; minute++) {
      served.onUnfinished(minute * 2 ** 20);
      served.tick(minute * 59_000, KEEP_ALIVE);
    }
    await new Promise(setImmediate);
    expect(served.connection.isOpen).to.equal(true);
    served.onUnfinished(5 * 2 ** 20 + 1);
    served.tick(7 * 59_000, KEEP_ALIVE);
    await new Promise(setImmediate);
    expect(served.connection.isOpen).to.equal(false);
    await client.closed;
  });

  it('ends a connection whose message does not arrive within a minute', async () => {
    const { client, served, write } = connect();
    served.onUnfinished(1_000);
    served.tick(0, KEEP_ALIVE);
    // The next message has begun.
    served.onUnfinished(500);
    served.tick(61_000, KEEP_ALIVE);
    expect(await write(0)).to.include({ index: 1 });
    served.onUnfinished(1_000);
    served.tick(62_000, KEEP_ALIVE);
    served.tick(123_000, KEEP_ALIVE);
    await client.closed;
  });
});
