import { createHash } from 'node:crypto';
import { nextKey, type RangeRequest, type RangeResult } from '@lolraft/kvs-client';
import type { LocalStore } from '../../../service/local-store.js';
import type { MethodResult } from '../contract.js';
import { STATS } from './requests.js';
import type { proto } from '../wire.js';

const FIRST_KEY = new Uint8Array(1);
const ALL = new Uint8Array(1);

/**
 * A hash of the keys at a revision, to compare members. It differs from etcd's hash of the same keys, which depends on
 * etcd's storage format.
 * @throws {KvsError | RaftError}
 */
export async function hashKv(
  store: LocalStore,
  { revision: requested }: proto.HashKVRequest.$Properties,
): Promise<MethodResult<proto.HashKVResponse.$Properties>> {
  const { revision: now, result: stats } = await store.read(STATS, 'local');
  const revision = requested || now;
  const hash = createHash('sha256');
  const numbers = new Float64Array(6);
  for (let key: Uint8Array | undefined = FIRST_KEY; key !== undefined; ) {
    const page: RangeRequest & { readonly type: 'range' } = {
      type: 'range',
      key,
      rangeEnd: ALL,
      limit: 0,
      revision,
      keysOnly: false,
      countOnly: false,
    };
    const { result }: { readonly result: RangeResult } = await store.read(page, 'local');
    for (const kv of result.kvs) {
      numbers.set([kv.key.length, kv.value.length, kv.createRevision, kv.modRevision, kv.version, kv.lease]);
      hash.update(numbers).update(kv.key).update(kv.value);
    }
    const last = result.kvs.at(-1);
    key = result.more && last !== undefined ? nextKey(last.key) : undefined;
  }
  const body = { hash: hash.digest().readUInt32BE(), hash_revision: revision };
  // etcd has -1 until the first compaction.
  return { revision: now, body: { ...body, compact_revision: stats.compactRevision || -1 } };
}
