import {
  type ChangeOptions,
  CrossShardError,
  type KvsClient,
  KvsError,
  nextKey,
  type Range,
} from '@lolraft/kvs-client';
import { rangeOf } from '@lolraft/kvs-client/internal';

const PART_KEYS = 8192;

/** Whether a delete was refused only because its keys are too many, or are in several shards. */
export function needsParts(error: unknown): error is CrossShardError | KvsError {
  return error instanceof CrossShardError || (error instanceof KvsError && error.code === 'TOO_MANY_KEYS');
}

/**
 * Deletes a range in one pass, and returns the number of deleted keys. Each part is one range delete, and not a
 * transaction that names its keys, because a full disk accepts only small commands.
 */
export async function deleteInParts(client: KvsClient, range: Range, options: ChangeOptions): Promise<number> {
  const { key, rangeEnd } = rangeOf(range);
  const to = Buffer.compare(rangeEnd, rangeOf('all').rangeEnd) === 0 ? undefined : rangeEnd;
  let deleted = 0;
  let from: Uint8Array | undefined = key;
  while (from !== undefined) {
    const keys: Uint8Array[] = [];
    for await (const kv of client.range(interval(from, to), { keysOnly: true, limit: PART_KEYS })) keys.push(kv.key);
    deleted += await deleteSpan(client, keys, options);
    const last = keys[PART_KEYS - 1];
    from = last === undefined ? undefined : nextKey(last);
  }
  return deleted;
}

/** Deletes from the first to the last of the sorted `keys`, in halves if that is refused. */
async function deleteSpan(client: KvsClient, keys: readonly Uint8Array[], options: ChangeOptions): Promise<number> {
  const [first, last] = [keys[0], keys.at(-1)];
  if (first === undefined || last === undefined) return 0;
  try {
    return (await client.deleteRange(interval(first, nextKey(last)), options)).deleted;
  } catch (error) {
    if (!needsParts(error) || keys.length === 1) throw error;
    const middle = keys.length >> 1;
    const deleted = await deleteSpan(client, keys.slice(0, middle), options);
    return deleted + (await deleteSpan(client, keys.slice(middle), options));
  }
}

function interval(from: Uint8Array, to: Uint8Array | undefined): Range {
  return to === undefined ? { from } : { from, to };
}
