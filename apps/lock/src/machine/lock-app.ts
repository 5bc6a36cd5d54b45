import { TimeSlicer } from '@lolraft/app/parts';
import {
  type AppComparison,
  type AppliedCommand,
  ClosedError,
  type RaftApp,
  requireClusterVersion,
  type RestoreCommand,
  type SnapshotSource,
  type StoredSnapshot,
  UnknownEntryError,
  type ValidationInfo,
} from '@lolraft/raft-core';
import { createHash } from 'node:crypto';
import { errorMessage, positionAt, warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { encodeQueryResponse } from './codec/query-response-codec.js';
import { decodeCommand } from './codec/command-codec.js';
import { decodeQuery } from './codec/query-codec.js';
import { encodeResult } from './codec/result-codec.js';
import { type Command, UPGRADE_VERSION } from './model/commands.js';
import type { LockListener } from './model/events.js';
import type { SessionId } from './model/ids.js';
import type { SessionInfo } from './model/queries.js';
import type { AcquireResult } from './model/results.js';
import { decodeState } from './snapshot/decode-state.js';
import { encodeState } from './snapshot/encode-state.js';
import { type AnyAcquire, decided } from './state/acquire.js';
import { runQuery, sessionInfo } from './state/query.js';
import { execute } from './state/machine.js';
import { applyRecovery, isRecoveryCommand, recoveryCommand, takeToken } from './state/recovery.js';
import { Store } from './state/store.js';

export interface LockAppOptions {
  /** Called with the events of each command after this node has applied it. */
  readonly onEvents?: LockListener;
  /** Controls how `install` yields to the event loop. Simulations set it, because they have no event loop. */
  readonly slices?: () => Pick<TimeSlicer, 'areDue' | 'pause'>;
}

/** The lock service's state machine as the app of a Raft group. */
export class LockApp implements RaftApp {
  readonly hasPrivateLog = true;
  /** Change `format` if a result, or the encoding of a state, changes by a single byte. */
  readonly comparison: AppComparison = {
    format: 'lock 1',
    repair: true,
    byMajority: true,
    state: () => this.snapshot(),
  };
  readonly #onEvents: LockListener;
  readonly #slices: () => Pick<TimeSlicer, 'areDue' | 'pause'>;
  #store = Store.empty();
  /** @internal The callback of `prepareHandover`, set by this node's lock service. */
  onHandover: (() => Promise<void>) | undefined;

  constructor(options: LockAppOptions = {}) {
    warnOfUnknownOptions('LockApp', options, { onEvents: true, slices: true });
    const { onEvents = () => undefined, slices = () => new TimeSlicer() } = options;
    this.#onEvents = onEvents;
    this.#slices = slices;
  }

  /** The state after the last applied command. Callers must not modify it. */
  get store(): Store {
    return this.#store;
  }

  /** @throws {UnknownEntryError} if this build cannot decode a command. Skipping it would make replicas diverge. */
  apply(commands: readonly AppliedCommand[]): Uint8Array[] {
    return commands.map(({ index, term, payload }) => {
      const position = { index: takeToken(this.#store, positionAt(index, term), payload), term };
      if (isRecoveryCommand(payload)) {
        this.#onEvents(position.index, applyRecovery(this.#store, position));
        return new Uint8Array();
      }
      const { result, events } = execute(this.#store, readCommand(payload, index), position);
      if (events.length > 0) this.#onEvents(position.index, events);
      return encodeResult(result);
    });
  }

  /** @internal */
  commandAfterRestore(): RestoreCommand {
    return recoveryCommand(Date.now());
  }

  /** @throws {ProtocolError | UnknownEntryError} if the bytes are not a valid query. */
  query(request: Uint8Array): Uint8Array {
    return encodeQueryResponse(runQuery(this.#store, decodeQuery(request)));
  }

  /** Captures the current state in constant time. `apply` may continue while the snapshot is read. */
  snapshot(): SnapshotSource {
    let view: Store | undefined = this.#store.clone();
    return {
      read: () => {
        if (view === undefined) throw new ClosedError('the view of the state');
        return encodeState(view);
      },
      release: () => {
        view = undefined;
      },
    };
  }

  /**
   * Builds the new state in time slices, and replaces the old state once the new one is complete.
   * @throws {CorruptionError | UnknownEntryError} if this build cannot decode the snapshot. The old state is kept.
   */
  async install(snapshot: StoredSnapshot | undefined): Promise<void> {
    this.#store = snapshot === undefined ? Store.empty() : await decodeState(snapshot.read(), this.#slices());
    const last = this.#store.tokens?.last ?? positionAt(snapshot?.index ?? 0, snapshot?.term ?? 0);
    this.#onEvents(last, [{ type: 'reset' }]);
  }

  /** @throws {RaftError} if a member may be unable to decode the command. */
  validate(payload: Uint8Array, info?: ValidationInfo): void {
    const { type } = decodeCommand(payload);
    if (type === 'upgrade' || type === 'acquireSeparately')
      requireClusterVersion(UPGRADE_VERSION, info?.clusterVersion ?? 0, 'a separate request for a lock');
  }

  /** Records the time that sessions have left. @throws {RaftError} if a write fails. */
  async prepareHandover(): Promise<void> {
    await this.onHandover?.();
  }

  /**
   * The SHA-256 of the state, in hexadecimal. It is equal on members that have applied the same commands, and costs as
   * much as a snapshot.
   */
  digest(): string {
    const hash = createHash('sha256');
    for (const chunk of encodeState(this.#store.clone())) hash.update(chunk);
    return hash.digest('hex');
  }

  // ---- for the service on this node ----

  session(id: SessionId): SessionInfo | undefined {
    const session = this.#store.session(id);
    return session === undefined ? undefined : sessionInfo(session);
  }

  /** The result that a retry of this request would get, or undefined if this node does not know the outcome. */
  decided(command: AnyAcquire): AcquireResult | undefined {
    return decided(this.#store, command);
  }

  /** All sessions at the time of the call, ordered by id. Commands may be applied during the iteration. */
  sessions(): Iterable<SessionInfo> {
    return infosOf(this.#store.clone());
  }
}

function* infosOf({ trees }: Store): Generator<SessionInfo, void, undefined> {
  for (const session of trees.sessions.values()) yield sessionInfo(session);
}

function readCommand(payload: Uint8Array, index: number): Command {
  try {
    return decodeCommand(payload);
  } catch (error) {
    const why = errorMessage(error);
    throw new UnknownEntryError(`the command at index ${index} is not one of this build: ${why}`);
  }
}
