import type { AppliedCommand, SnapshotSource } from '@lolraft/raft-core';
import type { StateCopy } from './deploys/state-copy.js';

/** All entries of a test cluster. */
export class History {
  readonly #entries: AppliedCommand[] = [];

  get lastIndex(): number {
    return this.#entries.at(-1)?.index ?? 0;
  }

  /** The states at these indexes, in order. `copy` computes them. */
  async statesAt(indexes: Iterable<number>, copy: StateCopy): Promise<[number, SnapshotSource][]> {
    const states: [number, SnapshotSource][] = [];
    await copy.load(undefined);
    let applied = 0;
    for (const index of [...indexes].sort((a, b) => a - b)) {
      for (const command of this.#entries)
        if (command.index > applied && command.index <= index) await copy.apply(command);
      applied = index;
      states.push([index, copy.machine.snapshot()]);
    }
    return states;
  }

  record(command: AppliedCommand): void {
    if (command.index > this.lastIndex) this.#entries.push({ ...command, payload: Buffer.from(command.payload) });
  }
}
