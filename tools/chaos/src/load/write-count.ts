/** The write counts of a key with a single writer. */
export interface WriteCount {
  readonly key: string;
  readonly acknowledged: number;
  /** Writes of unknown outcome. */
  readonly unknown: number;
}

/**
 * Checks by the key's version that each acknowledged write was applied exactly once.
 * @param changes The number of changes that the store has counted.
 * @throws if a write was lost or applied twice.
 */
export function checkWriteCount({ key, acknowledged, unknown }: WriteCount, changes: number): void {
  if (changes < acknowledged || changes > acknowledged + unknown)
    throw new Error(
      `${key} had ${String(acknowledged)} writes acknowledged, and ${String(unknown)} with an unknown outcome; ` +
        `the store counts ${String(changes)} changes`,
    );
}
