import type { KeyValue } from '@lolraft/kvs-client';
import type { Pages } from '../paging/pages.js';
import type { FoundKeys } from './range.js';
import type { proto } from '../wire.js';

export function keyValueOf(kv: KeyValue): proto.KeyValue.$Properties {
  const { key, value, createRevision, modRevision, version, lease } = kv;
  return { key, value, create_revision: createRevision, mod_revision: modRevision, version, lease };
}

/** The response to a range, without its header. */
export interface RangeBody {
  readonly kvs: proto.KeyValue.$Properties[] | Pages<proto.KeyValue.$Properties>;
  readonly more: boolean;
  readonly count: number;
}

export function rangeBodyOf({ kvs, more, count }: FoundKeys): RangeBody {
  return { kvs: kvs.map(keyValueOf), more, count };
}

export function prevKvOf(kv: KeyValue | undefined): proto.KeyValue.$Properties | null {
  return kv === undefined ? null : keyValueOf(kv);
}
