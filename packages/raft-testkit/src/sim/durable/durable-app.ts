import type { AppliedCommand, DurableState, SnapshotSource, StoredSnapshot } from '@lolraft/raft-core';
import { copyBytes } from '@lolraft/raft-core/internal';
import { type AppWatcher, SimApp } from '../workload/sim-app.js';
import type { FileFormat } from './file-formats.js';

export interface DurableAppDeps {
  readonly format: FileFormat;
  readonly sinceClusterVersion?: number | undefined;
  /** Syncs the files for the checkpoint at `index`. */
  sync(index: number): Promise<void>;
  onWrite?(command: AppliedCommand): void;
  onRecorded?(index: number): void;
  onSnapshot?(): void;
}

/** The registers of `SimApp`, in simulated files. It also checks that the node follows the `DurableState` contract. */
export class DurableSimApp extends SimApp {
  readonly durableState: DurableState;
  readonly #deps: DurableAppDeps;

  constructor(watcher: AppWatcher, padding: number, deps: DurableAppDeps) {
    super(watcher, padding);
    this.#deps = deps;
    const { format } = deps;
    let begun: number | undefined;
    this.durableState = {
      ...(format.applied && { applied: format.applied }),
      sinceClusterVersion: deps.sinceClusterVersion ?? 0,
      checkpoint: (index) => {
        if (!this.isIdle || index < this.applied) watcher.onBroken(`a checkpoint at ${index} without that state`);
        begun = index;
        const bytes = new TextEncoder().encode(format.checkpoint(this.state));
        const calls: string[] = [];
        const called = (call: string): void => {
          if (calls.includes(call) || calls.includes('release') || (call === 'read' && !calls.includes('sync')))
            watcher.onBroken(`${call} of a checkpoint after [${calls.join()}]`);
          calls.push(call);
        };
        return {
          sync: () => {
            called('sync');
            return deps.sync(index);
          },
          read: () => {
            called('read');
            return [bytes];
          },
          release: () => {
            called('release');
          },
        };
      },
      checkpointRecorded: (index) => {
        if (index !== begun) watcher.onBroken(`checkpoint ${index} is recorded, but is not the last one`);
        deps.onRecorded?.(index);
        format.recorded(index);
      },
      open: (checkpoint) =>
        this.replaceState(async () => {
          let text = '';
          for await (const chunk of checkpoint.read()) text += new TextDecoder().decode(chunk);
          return format.open(text);
        }),
    };
  }

  override async install(snapshot: StoredSnapshot | undefined): Promise<void> {
    await super.install(snapshot);
    this.#deps.format.install(this.state);
  }

  override snapshot(): SnapshotSource {
    this.#deps.onSnapshot?.();
    return super.snapshot();
  }

  protected override applyOne(at: AppliedCommand): Uint8Array {
    const response = super.applyOne(at);
    const { index, term, time } = at;
    this.#deps.onWrite?.(at);
    this.#deps.format.append({ index, term, time, payload: copyBytes(at.payload), response }, this.state);
    return response;
  }
}
