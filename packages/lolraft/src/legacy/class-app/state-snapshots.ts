import type { SnapshotSource, StoredSnapshot } from '@lolraft/raft-core';
import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';
import { canonicalState } from './canonical.js';
import { InitialState } from './initial-state.js';
import { LARGE_BYTES, StateGuard, STALE_REFERENCE_WARNING } from './state-guard.js';
import { decodeState, encodeState, inChunks } from './state.js';
import type { StateApp } from './types.js';
import type { Warn } from './warnings.js';

/** The snapshots of an app whose state is one value. */
export class StateSnapshots {
  readonly guard: StateGuard;
  readonly #app: StateApp;
  readonly #initial: InitialState;
  readonly #warn: Warn;

  /** @throws {InvalidArgumentError} unless the initial state is plain JSON. */
  constructor(app: StateApp, warn: Warn) {
    this.#app = app;
    this.#initial = new InitialState(app);
    this.#warn = warn;
    this.guard = new StateGuard(app, this.#initial, warn);
  }

  async install(snapshot: StoredSnapshot | undefined): Promise<void> {
    this.#app.state = snapshot === undefined ? this.#initial.copy() : await this.#read(snapshot);
    this.guard.installed();
  }

  snapshot(): SnapshotSource {
    if (this.#initial.wasWrittenTo()) throw new InvalidArgumentError(STALE_REFERENCE_WARNING);
    // Encode now, because the state may change before the snapshot is read.
    const bytes = encodeState(this.#app.state, this.#initial.keys);
    if (bytes.length > LARGE_BYTES) this.guard.warnOfSize(bytes.length);
    return { read: () => inChunks(bytes) };
  }

  /** The state for the comparison of replicas. */
  canonical(): SnapshotSource {
    const bytes = canonicalState(this.#app.state);
    return { read: () => inChunks(bytes) };
  }

  /** @throws {InvalidArgumentError} if the backup is of another app. */
  async checkBackup(snapshot: StoredSnapshot): Promise<void> {
    this.#initial.checkSameApp(await decodeState(snapshot.read()));
  }

  /** Missing keys are not filled in: an app may take their absence as the sign to migrate its state. */
  async #read(snapshot: StoredSnapshot): Promise<unknown> {
    const decoded = await decodeState(snapshot.read());
    const missing = this.#initial.missingIn(decoded);
    if (missing.length > 0)
      this.#warn(
        'missing',
        () =>
          `the snapshot of index ${snapshot.index} lacks keys of the initial state: ` +
          `${missing.slice(0, 10).join(', ')}. ` +
          'They are undefined on this node. Set them in apply before their first use, with ??=',
      );
    return decoded.state;
  }
}
