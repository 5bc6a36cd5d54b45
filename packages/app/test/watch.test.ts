import { once } from 'node:events';
import { expect } from 'chai';
import { Caller, type Route } from '../src/client/caller.js';
import { OwnWrites } from '../src/client/own-writes.js';
import { defineApp } from '../src/index.js';

const app = defineApp({
  name: 'count',
  state: () => ({ count: 0 }),
  commands: { add: (state) => ++state.count },
  queries: { count: (state) => state.count },
});

describe('the watches of one client', () => {
  it('compare a result with commands by index only within one group', () => {
    const [a, b, value] = [{}, {}, new Uint8Array()];
    const writes = new OwnWrites();
    writes.add({ value, group: b, index: 5 });
    expect([4, 5].map((index) => writes.areIn({ value, group: b, index }, 0))).to.deep.equal([false, true]);
    expect(writes.areIn({ value, group: a, index: 100 }, 0)).to.equal(false);
    // A late response of the key's former group.
    writes.add({ value, group: a, index: 100 });
    expect([0, 1].map((known) => writes.areIn({ value, group: a, index: 100 }, known))).to.deep.equal([false, true]);
  });

  for (const isSilent of [false, true])
    it(`take the first result from ${isSilent ? 'a query if the stream is silent' : 'the node of the stream'}`, async () => {
      const route: Route<undefined> = {
        keyOf: () => undefined,
        write: () => expect.fail('no write is expected'),
        read: () => Promise.resolve({ value: Buffer.from('"leader"') }),
        async *stream(_request, _key, signal) {
          if (!isSilent) yield { value: Buffer.from('"follower"') };
          await once(signal, 'abort');
        },
      };
      const caller = new Caller(app, route, {});
      const { value } = await (caller.watch as { count: () => AsyncGenerator<string, void> }).count().next();
      caller.close();
      expect(value).to.equal(isSilent ? 'leader' : 'follower');
    });
});
