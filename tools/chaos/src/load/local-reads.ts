import type { KeyValue } from '@lolraft/kvs-client';

/** One client's record of a key that no other client writes. */
export interface OwnWrites {
  /** The number of acknowledged writes. */
  readonly count: number;
  /** The log index of the last acknowledged write. */
  readonly index: number;
}

/**
 * Checks that a local read with `minIndex` saw at least that index, and so at least `own.count` changes of the key.
 * Values cannot be compared: a write of unknown outcome may be applied after a later one.
 * @throws if the read is stale.
 */
export function checkLocalRead(name: string, own: OwnWrites, index: number, found: KeyValue | undefined): void {
  const changes = found?.version ?? 0;
  if (index < own.index || changes < own.count)
    throw new Error(
      `a local read of ${name} saw ${String(changes)} of its ${String(own.count)} writes, ` +
        `at index ${String(index)}, though it had asked for ${String(own.index)} at least`,
    );
}
