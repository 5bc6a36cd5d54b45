import { encodeMessage } from '@lolraft/proto-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { NodeMemory } from '../../src/api/node-memory.js';
import { CHUNK_BYTES } from '../../src/api/response-size.js';
import { toJson } from '../../src/api/etcd/gateway/json.js';
import { jsonChunks as etcdChunks, pagedMessage } from '../../src/api/etcd/paging/paged-encoding.js';
import { proto } from '../../src/api/etcd/wire.js';
import { jsonChunks, jsonText } from '../../src/api/http/json-chunks.js';

const CALL = { gone: new AbortController().signal };
const kvOf = (bytes: number): object => ({ key: Buffer.from('k'), value: Buffer.alloc(bytes, '€\n'), version: 1 });
const prev_kvs = [...Array.from({ length: 5_000 }, () => kvOf(40)), kvOf(400_000), kvOf(400_001), kvOf(0)];
const deletion = { response_delete_range: { deleted: 3, prev_kvs } };
const RESPONSES = {
  DeleteRangeResponse: { header: { revision: 2 }, prev_kvs },
  PutResponse: { prev_kv: kvOf(400_000) },
  TxnResponse: { responses: [{ response_txn: { responses: [deletion, { response_put: {} }, deletion] } }] },
  LeaseLeasesResponse: { leases: Array.from({ length: 20_000 }, (_, i) => ({ ID: i + 1 })) },
  LeaseTimeToLiveResponse: {
    ID: 1,
    keys: [...Array.from({ length: 9_000 }, () => Buffer.alloc(30, 'k')), Buffer.alloc(65_536, 'k')],
  },
};

async function shortChunks<T extends { length: number }>(chunks: Iterable<T> | AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const chunk of chunks) all.push(chunk);
  expect(Math.max(...all.map(({ length }) => length))).to.be.at.most(2 * CHUNK_BYTES);
  return all;
}

describe('a long response', () => {
  for (const [type, response] of Object.entries(RESPONSES))
    it(`is encoded in short chunks that add up to the whole ${type}`, async () => {
      const message = await pagedMessage(type, response, new NodeMemory(1).reserve(CALL, 0) ?? expect.fail());
      const full = encodeMessage<object>(proto[type as keyof typeof RESPONSES], response);
      expect(message.length).to.equal(full.length);
      expect(Buffer.concat(await shortChunks(message.chunks())).equals(full)).to.equal(true);
      const etcdJson = (await shortChunks(etcdChunks(type, response))).join('');
      expect(etcdJson === JSON.stringify(toJson(type, response))).to.equal(true);
      expect((await shortChunks(jsonChunks(response))).join('') === jsonText(response)).to.equal(true);
    });

  it('takes no more memory than the share of its connection, until its caller has gone', () => {
    const memory = new NodeMemory(4_000_000);
    const caller = new AbortController();
    const call = { gone: caller.signal, connection: {} };
    const first = memory.reserve(call, 1_000_000);
    expect(memory.reserve(call, 1_000_000)).to.equal(undefined);
    memory.reserve(CALL, 1_000_000)?.close();
    expect(memory.budget.free).to.equal(3_000_000);
    caller.abort();
    first?.close();
    expect(memory.budget.free).to.equal(4_000_000);
  });
});
