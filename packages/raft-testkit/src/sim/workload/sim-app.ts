import type {
  AppComparison,
  AppliedCommand,
  MaybePromise,
  RaftApp,
  SnapshotSource,
  StoredSnapshot,
} from '@lolraft/raft-core';
import { encodeResponse, encodeValue, type SimCommand, type SimResponse } from './command.js';
import { SimState } from './sim-state.js';

export interface AppWatcher {
  /** A command was applied. `digest` covers the entire state after it. */
  onApply(at: AppliedCommand, command: SimCommand, response: SimResponse, digest: number): void;
  /** A snapshot at `index` replaces the state. */
  onInstall(index: number, state: SimState): void;
  onQuery?(): void;
  onBroken(what: string): void;
  /** Schedules a delayed apply, during which the app is busy. Undefined: apply synchronously. */
  readonly later: ((run: () => void) => void) | undefined;
}

/** A map of compare-and-set registers. It also checks that the node follows the `RaftApp` contract. */
export class SimApp implements RaftApp {
  readonly comparison: AppComparison = {
    repair: true,
    byMajority: true,
    state: () => {
      if (this.#busy) this.#watcher.onBroken('a digest during apply');
      return this.#state.source(0);
    },
  };
  readonly #watcher: AppWatcher;
  /** Extra bytes in each snapshot. */
  readonly #padding: number;
  #state = new SimState();
  #busy = false;
  #installed = false;

  constructor(watcher: AppWatcher, padding: number) {
    this.#watcher = watcher;
    this.#padding = padding;
  }

  /** Index of the last command that took effect. */
  get applied(): number {
    return this.#state.applied;
  }

  get digest(): number {
    return this.#state.digest;
  }

  get isCorrupt(): boolean {
    return this.#state.isCorrupt;
  }

  /** @internal The value of a register. Unlike `query`, it is not checked as a read. */
  peek(key: number): number {
    return this.#state.valueOf(key);
  }

  /** Changes the state outside of the log. */
  corrupt(): void {
    this.#state.corrupt();
  }

  /** Atomic: the state is replaced only once the snapshot is fully read. */
  async install(snapshot: StoredSnapshot | undefined): Promise<void> {
    if (this.#busy) this.#watcher.onBroken('install during apply');
    this.#busy = true;
    try {
      this.#state = snapshot === undefined ? new SimState() : await SimState.read(snapshot);
      if (snapshot !== undefined) this.#watcher.onInstall(snapshot.index, this.#state);
      this.#installed = true;
    } finally {
      this.#busy = false;
    }
  }

  /** @internal */
  protected get state(): SimState {
    return this.#state;
  }

  /** @internal Whether it has a state that no call is changing. */
  get isIdle(): boolean {
    return this.#installed && !this.#busy;
  }

  /** @internal Like `install`, but the app has no state after a failure. */
  protected async replaceState(load: () => Promise<SimState>): Promise<void> {
    if (this.#busy) this.#watcher.onBroken('open during apply');
    this.#busy = true;
    this.#installed = false;
    try {
      this.#state = await load();
      this.#installed = true;
    } finally {
      this.#busy = false;
    }
  }

  snapshot(): SnapshotSource {
    if (this.#busy) this.#watcher.onBroken('a snapshot during apply');
    return this.#state.copy().source(this.#padding);
  }

  fold(old: StoredSnapshot | undefined, commands: AsyncIterable<readonly AppliedCommand[]>): SnapshotSource {
    const padding = this.#padding;
    return {
      read: async function* () {
        const state = old === undefined ? new SimState() : await SimState.read(old);
        for await (const batch of commands) for (const { index, payload } of batch) state.apply(index, payload);
        yield* state.source(padding).read();
      },
    };
  }

  apply(commands: readonly AppliedCommand[]): MaybePromise<readonly Uint8Array[]> {
    if (!this.#installed) this.#watcher.onBroken('apply before install');
    if (this.#busy) this.#watcher.onBroken('two batches at once');
    const { later } = this.#watcher;
    if (later === undefined) return commands.map((command) => this.applyOne(command));
    this.#busy = true;
    return new Promise((resolve) => {
      later(() => {
        this.#busy = false;
        resolve(commands.map((command) => this.applyOne(command)));
      });
    });
  }

  /** @internal */
  protected applyOne(at: AppliedCommand): Uint8Array {
    if (at.index <= this.#state.applied) this.#watcher.onBroken(`entry ${at.index} after ${this.#state.applied}`);
    const { command, response } = this.#state.apply(at.index, at.payload);
    this.#watcher.onApply(at, command, response, this.#state.digest);
    return encodeResponse(response);
  }

  query(request: Uint8Array): Uint8Array {
    if (this.#busy) this.#watcher.onBroken('a query during apply');
    this.#watcher.onQuery?.();
    return encodeValue(this.#state.valueOf(request[0] ?? 0));
  }
}
