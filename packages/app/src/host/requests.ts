import { randomBytes } from 'node:crypto';
import { AppError, type AppHost, type MaybePromise, type RaftApp } from '@lolraft/raft-core';
import type { DeclaredApp } from '../declaration.js';
import { MAX_NAME } from '../define-app.js';
import { callerError, migrating, versionPending } from '../errors.js';
import { encodeInitialState, type InitialState } from '../machine/initial-state.js';
import type { Machine } from '../machine/machine.js';
import {
  decodeRequest,
  encodeMessage,
  isMessage,
  type Operation,
  type Request,
  UNCHECKED,
} from '../machine/messages.js';
import type { Runner } from '../machine/runner.js';
import { FAILED, type Task, TIMERS } from '../machine/tasks.js';
import { checkInput } from '../schema.js';
import { decode, encode } from '../state/codec.js';
import type { ReadSet } from '../state/read-set.js';
import { storeState } from '../state/stored-state.js';
import type { AppStatus, EncodedFailure } from '../status.js';
import { oldestVersionNeeded } from './needed-versions.js';

/** One response lists at most this many failures, and stops after this many bytes of their inputs. */
export const MAX_FAILURES = 100;
const MAX_FAILURE_BYTES = 256 * 1024;

/** Turns client writes into log entries, and runs client queries. */
export class Requests {
  /** Known once the group has started. */
  host: AppHost | undefined;
  /** Why this node could not migrate its class app. The log of a class app cannot record that. */
  classError: () => string | undefined = () => undefined;
  /** See `AppStatus.sqlite`. */
  builds: AppStatus['sqlite'];
  readonly #machine: Machine;
  readonly #runner: Runner;
  readonly #date: () => number;
  readonly #seed: string;
  /** Entries that this node has made itself. No client can write one. */
  readonly #ownEntries = new WeakSet<Uint8Array>();
  #initialState: InitialState | null | undefined;

  /** @param date returns milliseconds since 1970. */
  constructor(machine: Machine, runner: Runner, date: () => number, seed = randomBytes(16).toString('base64url')) {
    this.#seed = seed;
    this.#machine = machine;
    this.#runner = runner;
    this.#date = date;
  }

  /** An entry of the leader's own background work. */
  entry(operation: Operation, input?: string): Uint8Array {
    const payload = this.#stamp(operation, input);
    this.#ownEntries.add(payload);
    return payload;
  }

  isOwnEntry(payload: Uint8Array): boolean {
    return this.#ownEntries.has(payload);
  }

  /** See `RaftApp.prepareEntry`. @throws {RaftError} to refuse the write. */
  prepare(payload: Uint8Array): Uint8Array {
    if (this.#ownEntries.has(payload)) return payload;
    if (!isMessage(payload)) {
      const app = this.#classApp();
      return app.prepareEntry?.(payload) ?? payload;
    }
    const { header: request, input } = decodeRequest(payload, ['call', 'retry', 'dismiss']);
    const { type, name, key } = request;
    const app = this.#rules(request);
    if (type === 'retry' || type === 'dismiss') return this.#stamp({ type, id: name, key });
    const { manifest = this.#machine.latest.manifest, pausedFor } = this.#machine.meta;
    // The Raft client retries the write within its session, and so learns the result of an earlier attempt.
    if (pausedFor !== undefined) throw migrating(pausedFor, { retryable: true });
    if (!manifest.commands.includes(name) || !Object.hasOwn(app.commands, name)) {
      if (request.version < app.version) throw unknownFunction('command', request, app);
      // The state machine rejects this entry. That response is final even for a retry, so the client may resend the
      // command.
      return this.#stamp({ type: 'command', name: name.slice(0, MAX_NAME + 1), version: UNCHECKED, key });
    }
    return this.#stamp({ type: 'command', name, version: app.version, key }, checkedInput(app, name, input));
  }

  /** See `RaftApp.query`. @throws {RaftError} */
  query(payload: Uint8Array, timeLeft?: () => number, reads?: ReadSet): Uint8Array | Promise<Uint8Array> {
    if (!isMessage(payload)) return this.#classApp().query(payload);
    const { header: request, input } = decodeRequest(payload, ['query', 'status', 'failures']);
    const { type, name, key } = request;
    if (type !== 'query') {
      this.checkNames(request);
      if (type === 'status') return this.statusResponse();
      return Buffer.from(encode(listFailures(this.#machine.tasks.inOrder(FAILED)), () => 'the failures'));
    }
    const app = this.#rules(request);
    if (!Object.hasOwn(app.queries, name)) throw unknownFunction('query', request, app);
    const { rules, state, meta } = this.#machine;
    const engine = this.#machine.engineOf(app);
    const stored = rules === undefined && engine === undefined ? storeState(app.state()) : state;
    const now = Math.max(this.#date(), meta.now);
    if (reads !== undefined && rules?.timedQueries.includes(name) === true) reads.now();
    const result = this.#runner.query(app, stored, { name, input, key, now, timeLeft, engine, reads });
    return typeof result === 'string' ? Buffer.from(result) : result.then((text) => Buffer.from(text));
  }

  /** The status for a client, which has what the other members need too. */
  statusResponse(counts?: Partial<AppStatus>): MaybePromise<Uint8Array> {
    const status = { ...this.status(), ...counts };
    const encoded = (value: AppStatus): Uint8Array => Buffer.from(encode(value, () => 'the status'));
    if (this.#machine.latest.previous === undefined || this.host === undefined) return encoded(status);
    return oldestVersionNeeded(this.#machine, this.host).then((oldest) =>
      encoded({ ...status, oldestVersionNeeded: oldest }),
    );
  }

  status(): AppStatus {
    const { latest, meta, tasks, classApp } = this.#machine;
    const effects = tasks.queues().filter((queue) => queue.startsWith('effect '));
    return {
      name: latest.app.name,
      version: meta.manifest?.version ?? (classApp === undefined ? latest.app.version : 0),
      upgradeError: meta.upgradeFailure?.error ?? (classApp && this.classError()),
      timers: tasks.size(TIMERS),
      effects: effects.reduce((sum, queue) => sum + tasks.size(queue), 0),
      failures: tasks.size(FAILED),
      ...(this.builds !== undefined && { sqlite: this.builds }),
    };
  }

  #stamp(operation: Operation, input?: string): Uint8Array {
    const { rules, classApp, latest } = this.#machine;
    const init = rules === undefined && classApp === undefined ? latest.manifest : undefined;
    if (init !== undefined) this.#machine.engine?.checkFirstEntry(this.#date());
    if (init !== undefined && this.#initialState === undefined) this.#initialState = encodeInitialState(latest.app);
    const state = init && this.#initialState;
    // With a spread instead, a loop of commands takes 1.2 times the CPU time.
    return encodeMessage(Object.assign({}, operation, { now: this.#date(), seed: this.#seed, init, state }), input);
  }

  #classApp(): RaftApp {
    const { classApp, latest } = this.#machine;
    if (classApp !== undefined) return classApp;
    const { name } = latest.app;
    throw new AppError('WRONG_APP', `this cluster runs the declared app ${name}: use connect(${name}, addresses)`);
  }

  /** @throws {AppError} `WRONG_APP` or `WRONG_CLUSTER` */
  checkNames({ app, cluster }: Request): void {
    const { name } = this.#machine.latest.app;
    if (app !== name)
      throw new AppError('WRONG_APP', `the client is for the app ${app.slice(0, 63)}, and this cluster runs ${name}`);
    const own = this.host?.clusterName ?? cluster;
    if (cluster !== own)
      throw new AppError(
        'WRONG_CLUSTER',
        `the client is for the cluster ${cluster.slice(0, 63)}, and this is the cluster ${own}: ` +
          'check its addresses and its option cluster',
      );
  }

  /** The version that handles a request. */
  #rules(request: Request): DeclaredApp {
    this.checkNames(request);
    const { rules, latest, classApp } = this.#machine;
    if (classApp !== undefined)
      throw versionPending(`the class app is in force until all members run the declared app ${latest.app.name}`, {
        retryable: true,
      });
    return (rules ?? latest).app;
  }
}

/** Lists the first failed tasks, up to the limits of one response. */
export function listFailures(tasks: Iterable<Task>): EncodedFailure[] {
  const failures: EncodedFailure[] = [];
  let bytes = 0;
  for (const { id, kind, name, input, attempts, error = '', due } of tasks) {
    failures.push({ key: id, kind, name, input, attempts, error, failedAt: new Date(due) });
    bytes += input.length;
    if (failures.length >= MAX_FAILURES || bytes >= MAX_FAILURE_BYTES) break;
  }
  return failures;
}

function unknownFunction(kind: 'command' | 'query', { name, version }: Request, app: DeclaredApp): AppError {
  const lacks = `the cluster runs version ${app.version} of ${app.name}, which has no ${kind} ${name.slice(0, 128)}`;
  return version < app.version
    ? new AppError(`UNKNOWN_${kind.toUpperCase()}`, `${lacks}: update the client`)
    : versionPending(`${lacks}: deploy the client's version to all members`);
}

/** The log gets the output of the schema, so defaults and transforms run once, at the leader. */
function checkedInput(app: DeclaredApp, name: string, text: string): string {
  try {
    const input = decode(text);
    return Object.hasOwn(app.input, name)
      ? encode(checkInput(app.input, name, input), () => `the input of ${name}`)
      : text;
  } catch (error) {
    throw callerError(error, 'COMMAND_FAILED');
  }
}
