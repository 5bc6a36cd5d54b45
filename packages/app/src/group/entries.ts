import { createHash } from 'node:crypto';
import { AppError, type AppHost } from '@lolraft/raft-core';
import type { DeclaredApp } from '../declaration.js';
import { MAX_NAME } from '../define-app.js';
import { callerError, versionPending } from '../errors.js';
import { asStored, idempotencyOf } from '../machine/idempotency.js';
import {
  encodeMessage,
  type Idempotency,
  type Operation,
  type Request,
  type Stamp,
  UNCHECKED,
} from '../machine/messages.js';
import { readSqlWrite, SQL_COMMAND } from '../machine/operator-sql.js';
import type { ReplicatedState } from '../machine/replicated-state.js';
import { hashInput } from '../guard/call-limits.js';
import { decode, encode } from '../state/codec.js';
import { validTrace } from '../tracing.js';
import type { CallCounts } from './call-counts.js';
import type { Callers } from './callers.js';
import type { MemberWatch } from './member-watch.js';

export type FirstEntry = Pick<Stamp, 'init' | 'state' | 'plansInputKeys'>;

/** What differs between the entries of the modes. */
export interface EntryRules {
  /** What an entry carries while no version is in force. @throws {AppError} if it could not be applied. */
  firstEntry?(): FirstEntry | undefined;
  /** Whether the leader's own entry must wait. */
  delays?(operation: Operation): boolean;
  /** Whether this response to the leader's own entry means that it had no effect, and may be written again. */
  isStale?(error: AppError): boolean;
  /** Whether another leader may have accepted a call that this one refuses with that error. */
  mayHaveRun(error: AppError): boolean;
}

interface EntriesDeps {
  readonly machine: ReplicatedState;
  readonly members: MemberWatch;
  readonly callers: Callers;
  readonly calls: CallCounts;
  /** The random seed in each entry that this node writes. */
  readonly seed: string;
  /** This node's date, in milliseconds since 1970. */
  readonly date: () => number;
  /** The rules of the mode in force. */
  readonly rules: () => EntryRules;
}

/** Makes the log entries of one replica. Each method throws `UnavailableError` if this node's clock may be wrong. */
export class Entries {
  readonly members: MemberWatch;
  readonly seed: string;
  readonly rules: () => EntryRules;
  readonly #deps: EntriesDeps;
  /** The payloads that `own` has made. No client can write one of them. */
  readonly #own = new WeakSet<Uint8Array>();
  #host: AppHost | undefined;

  constructor(deps: EntriesDeps) {
    this.#deps = deps;
    ({ members: this.members, seed: this.seed, rules: this.rules } = deps);
  }

  attach(host: AppHost): void {
    this.#host = host;
  }

  /** An entry of the leader's own background work. */
  own(operation: Operation, input?: string): Uint8Array {
    const payload = this.#stamp({ ...operation }, input);
    this.#own.add(payload);
    return payload;
  }

  isOwn(payload: Uint8Array): boolean {
    return this.#own.has(payload);
  }

  /**
   * The entry for a client's call of a command.
   * @param admit returns the input for the log, or undefined if the command is not in force yet. It throws to refuse.
   * @throws {RaftError}
   */
  ofCall(request: Request, input: string, app: DeclaredApp, admit: () => string | undefined): Uint8Array {
    const { name, key } = request;
    const idempotency = this.#idempotency(request, input);
    const data = request.data === true || undefined;
    const trace = this.#deps.machine.latest.tracing && validTrace(request.trace);
    let refusal: Extract<Operation, { type: 'command' }>['refusal'];
    try {
      if (this.#deps.machine.mode !== 'changes' && this.#deps.machine.latest.privateInputs.has(name))
        throw versionPending(`the private input of ${name} waits until the log of calls has ended`);
      const checked = admit();
      if (checked !== undefined) {
        const inputHash = checked !== input && this.#deps.machine.mode === 'changes' ? hashInput(input) : undefined;
        const { version } = app;
        return this.#stamp({ type: 'command', name, version, key, data, idempotency, trace, inputHash }, checked);
      }
    } catch (error) {
      // Other code may have accepted the first call with this key, and only the state machine is sure to know that.
      // Likewise for a retry within a session, whose first attempt may have committed.
      if (!(error instanceof AppError) || (idempotency === undefined && !this.rules().mayHaveRun(error))) throw error;
      const { appCode, message, data: details } = error;
      refusal = { appCode, message, data: details };
    }
    // The state machine rejects this entry. That response is final even for a retry, so the client may resend the
    // command.
    const shortName = name.slice(0, MAX_NAME + 1);
    return this.#stamp({ type: 'command', name: shortName, version: UNCHECKED, key, data, idempotency, refusal });
  }

  /** The entry for an operator's SQL. @throws {RaftError} */
  ofSql(input: string, { version }: DeclaredApp): Uint8Array {
    const write = readSqlWrite(input);
    const sql = write.rows === undefined ? 'count' : 'write';
    return this.#stamp(
      { type: 'command', name: SQL_COMMAND, version, data: true, sql },
      encode(write, () => 'the SQL'),
    );
  }

  /** The schema's output, for the log. So defaults and transforms run once, at the leader. @throws {AppError} */
  checkedInput(app: DeclaredApp, request: Request, text: string): string {
    const { machine, callers, calls, date } = this.#deps;
    const { name } = request;
    let lacking: string | undefined;
    try {
      const input = decode(text);
      if (!Object.hasOwn(app.input, name)) return text;
      const output = machine.runner.checkInput(app, name, input, text);
      lacking = callers.commandLacks(app, request, text, input, output);
      if (lacking === undefined) return encode(output, () => `the input of ${name}`);
    } catch (error) {
      const refusal = callerError(error, 'COMMAND_FAILED');
      calls.add('command', name, true);
      calls.errors.add('command', name, refusal, date());
      throw refusal;
    }
    throw versionPending(lacking);
  }

  #idempotency({ idempotencyKey, name, key = '' }: Request, input: string): Idempotency | undefined {
    if (idempotencyKey === undefined) return undefined;
    try {
      return this.#hashed(idempotencyKey, name, input, key);
    } catch (error) {
      throw callerError(error, 'COMMAND_FAILED');
    }
  }

  /**
   * The log has a hash of the input, which would confirm a guessed password. So that of a private input is salted with
   * the key, which the log does not have.
   */
  #hashed(key: string, name: string, input: string, shardKey: string): Idempotency {
    const { machine } = this.#deps;
    const hash = (isSalted: boolean): Idempotency => {
      const salt = isSalted ? createHash('sha256').update(`salt ${key}`).digest('hex') : '';
      return idempotencyOf(key, name + salt, input, machine.latest.app.idempotency);
    };
    const logsChanges = machine.mode === 'changes';
    const isPrivate = logsChanges ? !machine.latest.keepsInputs : machine.latest.privateInputs.has(name);
    const { call, jsonCall } = hash(!isPrivate);
    const both = { ...hash(isPrivate), other: { call, jsonCall } };
    // The evaluator chooses later, because only it is sure to see the first call with this key.
    return logsChanges ? both : asStored(both, machine.tasks, shardKey);
  }

  /** The entry for a client's change of a task. @throws {RaftError} */
  ofTask(request: Request): Uint8Array {
    return this.#stamp({ ...this.#taskOperation(request), key: request.key });
  }

  /** The operation for a task. No key is refused: a repeated request gets its first result from the state machine. */
  #taskOperation({ type, name: id, key = '' }: Request): Operation {
    const task = this.#deps.machine.tasks.get(key, id);
    const awaitsRetry = task !== undefined && task.error === undefined && task.attempts > 0;
    if (type === 'retry') return awaitsRetry ? { type: 'runNow', id, due: task.due } : { type, id };
    return { type: 'dismiss', id, orPending: type === 'drop' || undefined };
  }

  /** Adds the date, the seed and the other fields of `Stamp` to `operation` in place, and encodes the entry. */
  #stamp(operation: Operation, input?: string): Uint8Array {
    const { seed } = this;
    const now = this.#deps.date();
    const refusal = this.members.refusal();
    if (refusal !== undefined) throw refusal;
    const { init, state, plansInputKeys } = this.rules().firstEntry?.() ?? {};
    const ordering = operation.type === 'command' || operation.type === 'fire' || undefined;
    // A test cluster has no log time for the app, so that its `advance` expires keys.
    const logTime = this.#needsLogTime(operation) ? (this.#host?.logTime?.() ?? now) : undefined;
    // With a spread instead, a loop of commands takes 1.2 times the CPU time.
    return encodeMessage(
      Object.assign(operation, { now, seed, init, state, plansInputKeys, ordering, logTime }),
      input,
    );
  }

  #needsLogTime(operation: Operation): boolean {
    const { results } = this.#deps.machine.tasks;
    return results.bytes > 0 || (operation.type === 'command' && operation.idempotency !== undefined);
  }
}
