import { checkWatches, type RecordedChange, type RecordedWatch } from '@lolraft/raft-testkit';

const decoder = new TextDecoder();

/** The changes that writers and watches have observed during the run. */
export class ObservedChanges {
  readonly #writes: RecordedChange[] = [];
  readonly #watches: RecordedWatch[] = [];
  #count = 0;

  /** The number of changes that watches delivered. */
  get count(): number {
    return this.#count;
  }

  /** A put was acknowledged. */
  put(revision: number, key: string, value: string): void {
    this.#writes.push({ revision, key, value });
  }

  /** Records a finished watch. */
  watched(watch: RecordedWatch): void {
    this.#watches.push(watch);
    this.#count += watch.changes.length;
  }

  /** @throws if a watch missed, repeated or reordered a change, or disagrees with another observer. */
  check(): void {
    const problems = checkWatches({ watches: this.#watches, writes: this.#writes });
    if (problems.length > 0) throw new Error(`watches delivered wrong or incomplete changes:\n${problems.join('\n')}`);
  }
}

/** Converts a change from a watch for the checker. */
export function recorded(change: {
  readonly revision: number;
  readonly key: Uint8Array;
  readonly value?: Uint8Array;
}): RecordedChange {
  const { revision, key, value } = change;
  return { revision, key: decoder.decode(key), value: value === undefined ? null : decoder.decode(value) };
}
