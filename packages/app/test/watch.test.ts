import { once } from 'node:events';
import { expect } from 'chai';
import { Caller, type Route } from '../src/client/caller.js';
import { defineApp } from '../src/index.js';

const app = defineApp({
  name: 'count',
  state: () => ({ count: 0 }),
  commands: { add: (state) => ++state.count },
  queries: { count: (state) => state.count },
});

describe('the watches of one client', () => {
  it('open at most 1,024 streams over all shards, and poll beyond that', async () => {
    const cluster = { count: 0, streams: 0 };
    const result = () => Buffer.from(String(cluster.count));
    const route: Route<string> = {
      keyOf: (_name, input) => String(input),
      write: () => Promise.reject(new Error('no write is expected')),
      read: () => Promise.resolve({ value: result() }),
      async *stream(_request, _key, signal) {
        cluster.streams++;
        yield result();
        await once(signal, 'abort');
      },
    };
    const caller = new Caller(app, route, {});
    const { count } = caller.watch as { count: (key: number) => AsyncGenerator<number> };
    const watches = Array.from({ length: 1_030 }, (_, key) => count(key));
    try {
      await Promise.all(watches.map((watch) => watch.next()));
      cluster.count = 1;
      expect(await watches.at(-1)?.next()).to.deep.equal({ done: false, value: 1 });
      expect(cluster.streams).to.equal(1_024);
    } finally {
      caller.close();
    }
  });
});
