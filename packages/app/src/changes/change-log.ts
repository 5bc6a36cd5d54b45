import { AppError, type AppliedCommand } from '@lolraft/raft-core';
import { encodeError } from '@lolraft/raft-core/internal';
import { versionPending } from '../errors.js';
import { beginEntry, type Commands, dateAfter, evaluate, responseWithoutResult } from '../machine/evaluate.js';
import { keyClockAfter } from '../machine/key-clock.js';
import {
  decodeMessage,
  type Entry,
  hasChanges,
  isMessage,
  isMigrationEntry,
  type Message,
} from '../machine/messages.js';
import type { ReplicatedState } from '../machine/replicated-state.js';
import type { StateChanges } from '../state/changes.js';
import { storeChanges } from '../state/stored-state.js';
import { baseAfter, type Changes, decodeChanges, type Evaluated, storeTasks } from './entry.js';
import { MigrationLog } from './migration-log.js';
import { decodeState } from './state-codec.js';

/** An entry of this leader in decoded form. The committed state then shares its rows with the working state. */
export interface OwnEntry {
  readonly term: number;
  /** See `baseAfter`. */
  readonly base: string;
  readonly entry: Entry;
  readonly changes: Evaluated;
  readonly state: StateChanges | undefined;
  /** See `RecordedTransaction.recorded`. */
  readonly statements: object | undefined;
  /** The error with the message that the entry leaves out. */
  readonly callerError: AppError | undefined;
}

export interface ChangesMachine extends ReplicatedState {
  readonly changes: ChangeLog;
}

/** The response to a stale entry, after which clients send the call again. */
function staleResponse(): Uint8Array {
  return encodeError(versionPending('the state has changed before the call was committed, so it had no effect: retry'));
}

/** Applies a log of changes. It runs no code of the app. */
export class ChangeLog {
  readonly migrations: MigrationLog;
  /** By index, in order: this leader's entries in flight. `LeaderEvaluator` adds and deletes them. */
  readonly ownEntries = new Map<number, OwnEntry>();
  /** On shards: the entries of the present batch, by their payloads. The shard has decoded them for their keys. */
  readonly decoded = new Map<Uint8Array, Message<Entry>>();
  /** By index: the responses with an `OwnEntry.callerError`. */
  readonly #callerResponses = new Map<number, Uint8Array>();
  readonly #machine: ReplicatedState;

  constructor(machine: ReplicatedState) {
    this.#machine = machine;
    this.migrations = new MigrationLog(machine);
  }

  /** Whether an entry is for `apply`. That depends only on the log, and not on the code. */
  applies({ payload }: AppliedCommand): boolean {
    if (!isMessage(payload)) return false;
    const { manifest } = this.#machine.meta;
    if (hasChanges(payload) || manifest?.replicate === 'changes') return true;
    return manifest === undefined && isMigrationEntry(decodeMessage<Entry>(payload).header);
  }

  /** See `Evaluator.responseToCaller`. It also forgets earlier responses, whose callers have left. */
  takeCallerResponse(index: number): Uint8Array | undefined {
    if (this.#callerResponses.size === 0) return undefined;
    const response = this.#callerResponses.get(index);
    for (const at of this.#callerResponses.keys()) {
      if (at > index) break;
      this.#callerResponses.delete(at);
    }
    return response;
  }

  apply(command: AppliedCommand): Uint8Array {
    // A database may apply an entry again, with another outcome.
    this.#callerResponses.delete(command.index);
    const own = this.ownEntries.get(command.index);
    if (own?.term === command.term) return this.#store(own.entry, own.changes, command.index, own.base, own);
    const { header: entry, input } = this.decoded.get(command.payload) ?? decodeMessage<Entry>(command.payload);
    if (isMigrationEntry(entry)) return this.migrations.apply(entry, input, command);
    // A call may have entered the log right after the entry that has ended the log of calls.
    if (!hasChanges(command.payload)) return staleResponse();
    return this.#store(entry, decodeChanges(input).changes, command.index, baseAfter(command));
  }

  #store(entry: Entry, changes: Changes, index: number, base: string, own?: OwnEntry): Uint8Array {
    const machine = this.#machine;
    const { meta, engine } = machine;
    // Rule 28. An error too may depend on changes that were never applied.
    if (changes.base === undefined || changes.base !== meta.base) return staleResponse();
    const { state, result, error, hasBaseline, sequence = meta.sequence } = changes;
    const now = dateAfter(meta, entry);
    const info = { index, now: changes.now ?? now, seed: entry.seed, seedIndex: changes.seedIndex, key: undefined };
    const name = entry.type === 'command' || entry.type === 'fire' ? entry.name : undefined;
    const statements = own?.statements ?? state;
    if (engine === undefined) {
      const stateChanges = own?.state ?? (state && decodeState(machine.state, state));
      if (stateChanges !== undefined) machine.state = storeChanges(machine.state, stateChanges);
    } else if (statements !== undefined) {
      const failure = engine.applyRecorded(statements, name ?? '', info);
      if (failure !== undefined) machine.runner.bugs?.ofEntry(name ?? '', failure, info);
      if (failure !== undefined) return this.#fail(entry, failure, index, base);
    }
    this.migrations.discardFragments();
    storeTasks(machine.tasks, changes.tasks);
    // A spread of the previous copy takes a twentieth of a follower's time.
    machine.meta = Object.assign({}, meta, { now, sequence, base, hasBaseline, keyClock: keyClockAfter(meta, entry) });
    const appError = error && new AppError(error[0], error[1], { data: error[2] });
    if (name !== undefined && changes.hasNotRun !== true)
      machine.onCommand?.(entry.type === 'fire' ? 'timer' : 'command', name, info, appError);
    // All replicas have the same result, so only the digest of the state is compared: see `digestIn`.
    if (result !== undefined) return Buffer.from(`${result}\n${machine.digest}`);
    if (own?.callerError !== undefined) this.#callerResponses.set(index, responseWithoutResult(entry, own.callerError));
    return responseWithoutResult(entry, appError);
  }

  /** A deferred foreign key fails only at the commit. Timers and idempotency keys then get that error as usual. */
  #fail(entry: Entry, failure: AppError, index: number, base: string): Uint8Array {
    const machine = this.#machine;
    const commands: Commands = { pendingError: () => undefined, run: () => failure };
    evaluate(machine, commands, entry, '', beginEntry(machine, entry, index));
    // The entries in flight have seen the changes, so they must be stale.
    machine.meta = { ...machine.meta, base: `${base} failed` };
    return responseWithoutResult(entry, failure);
  }
}
