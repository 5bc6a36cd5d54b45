import { systemClock } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ShardApp } from '../../src/index.js';
import { splitKey } from '../../src/survey/split-key.js';
import { mapApp, mapCodec } from '../support/map-app.js';

describe('the key at which a shard is split', () => {
  async function keyOf(by: 'size' | 'calls', puts: readonly (readonly [key: string, bytes: number])[]) {
    const app = new ShardApp(mapApp(), { begins: 'with everything' });
    const payloads = puts.map(([key, bytes]) => mapCodec.command.encode({ op: 'put', key, value: 'v'.repeat(bytes) }));
    await app.apply(payloads.map((payload, i) => ({ payload, index: i + 1, time: 0 }) as never));
    return splitKey(app, by, 10_000, { clock: systemClock(), signal: new AbortController().signal });
  }
  const calls = (keyOfCall: (i: number) => string) =>
    Array.from({ length: 4_000 }, (_, i) => [keyOfCall(i), 1] as const);

  it('halves its bytes, unless they are in one key', async () => {
    expect(
      await keyOf('size', [
        ['a', 1_000],
        ['b', 1_000],
        ['c', 3_000],
        ['d', 5_000],
      ]),
    ).to.equal('d');
    expect(await keyOf('size', [['a', 10_000]])).to.equal(undefined);
  });

  it('halves its calls, unless one key gets nearly all', async () => {
    expect(
      await keyOf(
        'calls',
        calls((i) => 'abcd'.charAt(i % 4)),
      ),
    ).to.equal('c');
    expect(
      await keyOf(
        'calls',
        calls((i) => (i % 10 === 0 ? 'z' : 'a')),
      ),
    ).to.equal(undefined);
  });
});
