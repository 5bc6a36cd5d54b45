import type { Range } from '@lolraft/kvs-client';

/** A key range, its group, and the nodes that host the group. An unsharded store counts as one shard. */
export interface ShardLocation {
  readonly group: string;
  /** The first key, in ASCII. The empty string sorts before all keys. */
  readonly from: string;
  /** The exclusive end of the range. Undefined: unbounded. */
  readonly to?: string | undefined;
  readonly nodes: readonly string[];
}

/** The shard of a key. `shards` is sorted and covers all keys. */
export function locateShard(shards: readonly ShardLocation[], key: string): ShardLocation {
  const found = shards.findLast(({ from }) => from <= key);
  if (found === undefined) throw new Error(`no shard has ${key}`);
  return found;
}

/** A key with this name at the start of the shard, before all keys of the workload. */
export function keyIn({ from }: ShardLocation, name: string): string {
  return `${from}\0${name}`;
}

/** The shard's key range, optionally starting at `next`. */
export function rangeIn({ from, to }: ShardLocation, next: Uint8Array | string = from): Range {
  const first = next.length === 0 ? Uint8Array.of(0) : next;
  return to === undefined ? { from: first } : { from: first, to };
}
