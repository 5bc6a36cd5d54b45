import {
  type AccessRole,
  AppError,
  type AppComparison,
  type AppHost,
  type AppliedCommand,
  type CommandTerms,
  encodeError,
  InvalidArgumentError,
  type RaftApp,
  requireClusterVersion,
  type RestoreCommand,
  type SnapshotSource,
  type Steps,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import { beginsFrame, encodeFrame } from '../frame.js';
import { ALL_KEYS, describeRange, type Keys, rangesOf } from '../keys/key-range.js';
import { CallSample } from './call-sample.js';
import { FRAGMENTS_SINCE } from './fragments.js';
import { Holdings, type StoredHoldings } from './holdings.js';
import { decodeOrder, decodeQuestion, type Question, RECOVERY_SINCE } from './orders.js';
import type { PartedApp, Parts } from './parted-app.js';
import { shardComparison } from './shard-comparison.js';
import { openShardSnapshot, shardSnapshot } from './shard-snapshot.js';
import { NOT_HERE } from './not-here.js';

export interface ShardAppOptions {
  /** What a new group serves. The first group serves everything, and all others nothing: their keys come by moves. */
  readonly begins: 'with everything' | 'with nothing';
}

/** Yields batches of commands for the app, and receives their responses. */
type Run<T> = Generator<readonly AppliedCommand[], T, readonly Uint8Array[]>;

/**
 * Wraps an app as one shard. It forwards calls for the group's keys to the app, rejects all others, and applies the
 * orders of moves. It decides when an entry is applied, so all replicas decide the same.
 */
export class ShardApp implements RaftApp {
  /** @internal The calls that this replica has served. It is no part of the replicated state. */
  readonly calls = new CallSample();
  readonly #app: PartedApp;
  readonly #beginning: StoredHoldings;
  #holdings: Holdings;
  /** Log time of the last entry. */
  #time = 0;
  // These exist only if the app has them, because the node detects features by their presence.
  readonly applyInSteps?: (commands: readonly AppliedCommand[]) => Steps<readonly Uint8Array[]>;
  readonly queryInSteps?: (request: Uint8Array) => Steps<Uint8Array>;
  readonly snapshot?: () => SnapshotSource;
  readonly prepareEntry?: (payload: Uint8Array) => Uint8Array;
  readonly attachToHost?: (host: AppHost) => void;
  readonly commandAfterRestore?: () => RestoreCommand;
  readonly prepareHandover?: () => Promise<void>;
  readonly describeCode?: () => Uint8Array;
  readonly comparison?: AppComparison;

  /** @throws {InvalidArgumentError} on an app that makes snapshots only by `fold`. */
  constructor(app: PartedApp, { begins }: ShardAppOptions) {
    this.#app = app;
    this.#beginning = { held: begins === 'with everything' ? [ALL_KEYS] : [], last: 0 };
    this.#holdings = new Holdings(this.#beginning);
    if (app.snapshot === undefined && app.fold !== undefined)
      throw new InvalidArgumentError('the app of a shard needs snapshot(): fold() does not see what is moved');
    const applyInSteps = app.applyInSteps?.bind(app);
    const queryInSteps = app.queryInSteps?.bind(app);
    const snapshot = app.snapshot?.bind(app);
    if (applyInSteps !== undefined)
      this.applyInSteps = (commands) => inSteps(this.#run(commands), (run) => applyInSteps(run));
    if (queryInSteps !== undefined)
      this.queryInSteps = (request) => {
        const answer = this.#answer(request);
        return answer === undefined ? queryInSteps(request) : ended(answer);
      };
    if (snapshot !== undefined)
      this.snapshot = () => shardSnapshot({ version: 1, holdings: this.#holdings.freeze() }, snapshot());
    if (app.prepareHandover !== undefined) this.prepareHandover = app.prepareHandover.bind(app);
    const prepare = app.prepareEntry?.bind(app);
    if (prepare !== undefined)
      this.prepareEntry = (payload) => (beginsFrame(payload) ? this.#checkOrder(payload) : prepare(payload));
    if (app.attachToHost !== undefined) this.attachToHost = app.attachToHost.bind(app);
    if (app.commandAfterRestore !== undefined) this.commandAfterRestore = app.commandAfterRestore.bind(app);
    if (app.describeCode !== undefined) this.describeCode = app.describeCode.bind(app);
    if (app.comparison !== undefined) this.comparison = shardComparison(app.comparison, () => this.#holdings.freeze());
  }

  /** A read-only view of the served ranges, as of the last batch. */
  get holdings(): Pick<Holdings, 'serves' | 'standing'> {
    return this.#holdings;
  }

  /** @internal For reports. */
  get parts(): Pick<Parts, 'exportKeys' | 'sizeInBytes'> {
    return this.#app;
  }

  apply(commands: readonly AppliedCommand[]): readonly Uint8Array[] | Promise<readonly Uint8Array[]> {
    return atOnce(this.#run(commands), (run) => this.#app.apply(run));
  }

  query(request: Uint8Array): Uint8Array | Promise<Uint8Array> {
    return this.#answer(request) ?? this.#app.query(request);
  }

  async install(snapshot: StoredSnapshot | undefined): Promise<void> {
    const opened = snapshot === undefined ? undefined : await openShardSnapshot(snapshot);
    await this.#app.install(opened?.app);
    this.#holdings = new Holdings(opened?.shard?.holdings ?? this.#beginning);
    this.#time = snapshot?.time ?? 0;
    this.#app.onServing?.(this.#holdings.serving());
  }

  wantsSnapshot(): boolean {
    return this.#app.wantsSnapshot?.() ?? false;
  }

  validate(payload: Uint8Array, terms: CommandTerms): void {
    const type = decodeOrder(payload)?.order.type;
    if (type === 'fragment') requireClusterVersion(FRAGMENTS_SINCE, terms.clusterVersion, 'to move so large a key');
    if (type === 'halt' || type === 'settle') requireClusterVersion(RECOVERY_SINCE, terms.clusterVersion, 'a recovery');
    if (type !== undefined) return;
    this.#app.keysOfCommand(payload);
    this.#app.validate?.(payload, terms);
  }

  /** Orders move and overwrite keys, so they need the admin role. */
  roleOfCommand(payload: Uint8Array): AccessRole {
    return beginsFrame(payload) ? 'admin' : (this.#app.roleOfCommand?.(payload) ?? 'write');
  }

  /** Lets the app refuse the keys that an order brings: see `Parts.checkImport`. */
  #checkOrder(payload: Uint8Array): Uint8Array {
    const ordered = this.#app.checkImport === undefined ? undefined : decodeOrder(payload);
    if (ordered?.order.type === 'fragment' && ordered.order.isLast)
      this.#checkOrder(this.#holdings.joinedWith(ordered.order, ordered.bytes));
    let at = 0;
    if (ordered?.order.type === 'put')
      for (const { length } of ordered.order.ranges) {
        this.#app.checkImport?.(ordered.bytes.subarray(at, at + length));
        at += length;
      }
    return payload;
  }

  /** Applies orders itself, and yields the app's commands between two orders as one batch. */
  *#run(commands: readonly AppliedCommand[]): Run<readonly Uint8Array[]> {
    const answers: Uint8Array[] = [];
    let run: AppliedCommand[] = [];
    let places: number[] = [];
    for (const command of commands) {
      const { payload, index, time } = command;
      const ordered = decodeOrder(payload);
      if (ordered === undefined) {
        const keys = this.#app.keysOfCommand(payload);
        if (this.#holdings.serves(keys)) {
          this.#holdings.touch(keys);
          this.calls.add(keys);
          places.push(answers.length);
          run.push(command);
          answers.push(NOTHING);
        } else answers.push(encodeError(notHere(keys)));
        continue;
      }
      if (run.length > 0) place(yield run, places, answers);
      [run, places] = [[], []];
      // The app skips the numbers that a lost group may have given out for the keys that it takes over.
      if (ordered.order.type === 'settle' && ordered.bytes.length > 0) yield [{ ...command, payload: ordered.bytes }];
      this.#holdings.obey(ordered.order, ordered.bytes, this.#app, { index, time });
      if (ordered.order.type !== 'put') this.#app.onServing?.(this.#holdings.serving());
      answers.push(encodeFrame(this.#holdings.standing()));
    }
    if (run.length > 0) place(yield run, places, answers);
    this.#time = commands.at(-1)?.time ?? this.#time;
    return answers;
  }

  /**
   * Handles a query of the sharding layer. Returns undefined for a query of the app.
   * @throws {AppError} if the group does not serve the keys.
   */
  #answer(request: Uint8Array): Uint8Array | undefined {
    const question = decodeQuestion(request);
    if (question !== undefined) return this.#tell(question);
    const keys = this.#app.keysOfQuery(request);
    if (!this.#holdings.serves(keys)) throw notHere(keys);
    this.calls.add(keys);
    return undefined;
  }

  #tell(question: Question): Uint8Array {
    if (question.type === 'standing') return encodeFrame(this.#holdings.standing());
    const copied = this.#holdings.copy(question, this.#app, this.#time);
    return copied === undefined ? encodeFrame(null) : encodeFrame(copied.piece, joined(copied.bytes));
  }
}

const NOTHING = new Uint8Array();

function notHere(keys: Keys): AppError {
  const what = rangesOf(keys).map(describeRange).join(', ').slice(0, 200);
  return new AppError(NOT_HERE, `this group does not serve the keys from ${what}: look at the map of shards`);
}

function place(given: readonly Uint8Array[], places: readonly number[], answers: Uint8Array[]): void {
  if (given.length !== places.length)
    throw new InvalidArgumentError(`apply returned ${given.length} responses for ${places.length} commands`);
  places.forEach((at, i) => {
    answers[at] = given[i] ?? NOTHING;
  });
}

/** Drives a run. It stays synchronous as long as the app is. */
function atOnce<T>(run: Run<T>, apply: PartedApp['apply']): T | Promise<T> {
  for (let next = run.next(); ; ) {
    if (next.done === true) return next.value;
    const answers = apply(next.value);
    if (answers instanceof Promise) return later(run, answers, apply);
    next = run.next(answers);
  }
}

async function later<T>(run: Run<T>, first: Promise<readonly Uint8Array[]>, apply: PartedApp['apply']): Promise<T> {
  for (let next = run.next(await first); ; next = run.next(await apply(next.value)))
    if (next.done === true) return next.value;
}

function* inSteps<T>(
  run: Run<T>,
  apply: (commands: readonly AppliedCommand[]) => Steps<readonly Uint8Array[]>,
): Generator<undefined, T, undefined> {
  for (let next = run.next(); ; ) {
    if (next.done === true) return next.value;
    next = run.next(yield* { [Symbol.iterator]: () => apply(next.value as readonly AppliedCommand[]) });
  }
}

/** A step generator that returns at once. */
function* ended<T>(value: T): Generator<undefined, T, undefined> {
  return value;
}

function joined(pieces: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(pieces.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const piece of pieces) {
    all.set(piece, at);
    at += piece.length;
  }
  return all;
}
