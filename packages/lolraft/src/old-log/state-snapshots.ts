import type { SnapshotSource, StoredSnapshot } from '@lolraft/raft-core';
import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';
import { canonicalState } from './canonical.js';
import { scanState } from './scan.js';
import { decodeState, encodeState, inChunks, type Keys, keysOf, unsupportedStateError } from './state.js';

/** The snapshots of a class app whose state is one value. The app works on a copy of its initial state. */
export class StateSnapshots {
  readonly #app: { state: unknown };
  readonly #initial: unknown;
  readonly #initialJson: string;
  readonly #initialKeys: Keys;

  /** @throws {InvalidArgumentError} unless the initial state is plain JSON. */
  constructor(app: { state: unknown }) {
    const { state } = app;
    const { nonJson, unsupported } = scanState(state);
    const finding = unsupported ?? nonJson;
    if (finding !== undefined) throw unsupportedStateError(finding);
    this.#app = app;
    this.#initial = state;
    this.#initialJson = JSON.stringify({ state });
    this.#initialKeys = keysOf(state);
  }

  async install(snapshot: StoredSnapshot | undefined): Promise<void> {
    this.#app.state = (await decodeState(snapshot?.read() ?? [Buffer.from(this.#initialJson)])).state;
  }

  snapshot(): SnapshotSource {
    this.checkComplete();
    // Encode now, because the state may change before the snapshot is read.
    const bytes = encodeState(this.#app.state, this.#initialKeys);
    return { read: () => inChunks(bytes) };
  }

  /** The state for the comparison of replicas. */
  canonical(): SnapshotSource {
    const bytes = canonicalState(this.#app.state);
    return { read: () => inChunks(bytes) };
  }

  /** @throws {InvalidArgumentError} if the app has written to its initial state, through a field or a closure. */
  checkComplete(): void {
    if (this.#wasInitialWritten())
      throw new InvalidArgumentError(
        'the class app writes through a reference that it took from its initial state, so that data is not in ' +
          'state. The log keeps the data: let the class go through this.state, and restart',
      );
  }

  #wasInitialWritten(): boolean {
    try {
      return JSON.stringify({ state: this.#initial }) !== this.#initialJson;
    } catch {
      // The initial state was serializable at startup, so it must have changed.
      return true;
    }
  }
}
