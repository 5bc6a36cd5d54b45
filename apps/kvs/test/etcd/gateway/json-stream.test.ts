import { encodeMessage } from '@lolraft/proto-kit';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Caller, EtcdStream } from '../../../src/api/etcd/contract.js';
import { asEtcdError } from '../../../src/api/etcd/failures.js';
import { toJson } from '../../../src/api/etcd/gateway/json.js';
import { JsonStream } from '../../../src/api/etcd/gateway/json-stream.js';
import { EventsResponse } from '../../../src/api/etcd/watch/watch-events.js';
import { proto } from '../../../src/api/etcd/wire.js';

const events = Array.from({ length: 1_000 }, (_, i) => ({ prev_kv: { value: Buffer.alloc(i % 200, i) } }));
const part = encodeMessage(proto.WatchResponse, { events });
const LARGE = new EventsResponse({ revision: 7 }, 3, [part, part], true);

function open() {
  const seen = { texts: [] as string[], drains: 0, ends: 0, isReading: true };
  const conversation = { receive: () => undefined, drained: () => seen.drains++, end: () => undefined };
  const gone = new AbortController();
  const service = { open: () => conversation, failureOf: asEtcdError };
  const call = new JsonStream(
    service,
    { responseName: 'WatchResponse' } as EtcdStream,
    { gone: gone.signal } as Caller,
  );
  call.attach({
    write: (text, endsMessage) => seen.texts.push(endsMessage ? `${text}\n` : text) > 0 && seen.isReading,
    pauseIfFull: () => false,
    end: () => seen.ends++,
  });
  return { call, seen, gone };
}

describe('a stream of JSON', () => {
  it('encodes a large revision over many turns, to the same text, and keeps the order', async () => {
    const { call, seen } = open();
    const responses = [LARGE, { watch_id: 4 }];
    expect(responses.map((response) => call.send(response))).to.deep.equal([false, false]);
    call.end();
    await nextTurn();
    expect(seen.texts).to.have.length(1);
    await until(() => seen.ends === 1, 'the end');
    expect(seen.texts.length).to.be.above(10);
    const lines = responses.map((response) => `${JSON.stringify({ result: toJson('WatchResponse', response) })}\n`);
    expect(seen.texts.join('')).to.equal(lines.join(''));
  });

  it('encodes no more than its client reads, and nothing once that has gone', async () => {
    const { call, seen, gone } = open();
    seen.isReading = false;
    call.send(LARGE);
    for (let i = 0; i < 5; i++) await nextTurn();
    expect(seen.texts).to.have.length(1);
    call.drained();
    gone.abort();
    await nextTurn();
    expect([seen.texts.length, seen.drains, seen.ends]).to.deep.equal([1, 1, 1]);
  });
});
