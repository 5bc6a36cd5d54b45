import { CorruptionError } from '../../src/model/errors.js';
import type { AppliedCommand, MaybePromise, StoredSnapshot } from '../../src/ports/app.js';
import type { AppliedPosition, DurableState } from '../../src/ports/durable-state.js';
import { ListApp } from './snapshot-cluster.js';
import { bytes } from './sum-app.js';

export interface AppFile extends AppliedPosition {
  readonly state: readonly string[];
}

/** One file that outlives its app. A power loss is `written = synced`. */
export class AppDisk {
  written: AppFile | undefined;
  synced: AppFile | undefined;
}

let installs = 0;

/** A `ListApp` that stores each batch with its position. */
export class DurableApp extends ListApp {
  /** The indexes that this instance has applied. */
  readonly seen: number[] = [];
  readonly recorded: number[] = [];
  beforeSync: () => MaybePromise<void> = () => undefined;
  readonly durableState: DurableState;
  readonly disk: AppDisk;

  constructor(disk = new AppDisk(), overrides: Partial<DurableState> = {}) {
    super();
    this.disk = disk;
    this.durableState = {
      checkpoint: () => ({
        sync: async () => {
          await this.beforeSync();
          disk.synced = disk.written;
        },
        read: () => [],
      }),
      checkpointRecorded: (index) => this.recorded.push(index),
      open: () => {
        this.state = [...this.file.state];
      },
      applied: { position: () => this.file, responses: (commands) => commands.map(responseTo) },
      ...overrides,
    };
  }

  get file(): AppFile {
    if (this.disk.written === undefined) throw new CorruptionError('the file is missing');
    return this.disk.written;
  }

  override async apply(commands: readonly AppliedCommand[]): Promise<Uint8Array[]> {
    await super.apply(commands);
    for (const { index, term } of commands) {
      this.seen.push(index);
      this.disk.written = { id: this.file.id, index, term, state: this.state };
    }
    return commands.map(responseTo);
  }

  override async install(snapshot: StoredSnapshot | undefined): Promise<void> {
    await super.install(snapshot);
    this.disk.written = { id: String(++installs), index: 0, term: 0, state: this.state };
  }
}

function responseTo({ index }: AppliedCommand): Uint8Array {
  return bytes(`at ${index}`);
}
