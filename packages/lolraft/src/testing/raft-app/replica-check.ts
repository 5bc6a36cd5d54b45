/*
 * How a test cluster checks a `RaftApp`, whose state it cannot look into:
 *
 * 1. Each instance must give the first response that any has given to a command, also in a replay.
 * 2. After the same commands, instances have equal bytes in `comparison.state`, or else in their snapshots. Those of
 *    one build also give equal results for the test's queries.
 * 3. A fourth instance is replaced, at each check, by one that installs its snapshot. So what a snapshot omits shows in
 *    its next response or result. It is not a node, so the checks break no stream and take no time of the cluster.
 * 4. In a deploy, that instance changes its build last. So the new build installs a snapshot of the old one, which is
 *    compared with the nodes' replay of the log.
 */
import { isUtf8 } from 'node:buffer';
import { errorMessage } from '@lolraft/app/internal';
import type { AppliedCommand, RaftApp, SnapshotSource, StoredSnapshot } from '@lolraft/raft-core';
import { comparedPart, hashResponse } from '@lolraft/raft-core/internal';
import type { GroupContext, RaftAppFactory } from '../../raft-app/factory.js';
import { bytesOf, show } from '../difference.js';
import { AppTestError } from '../errors.js';

export type Build = RaftAppFactory<unknown, unknown, unknown, unknown, GroupContext>;

/** One instance of the app. */
export interface Replica {
  /** Says how the instance got its state. */
  readonly label: string;
  readonly app: RaftApp;
  readonly build: Build;
  close(): Promise<void>;
}

/** What one instance has given. Only values with the same `format` are compared. */
interface Value {
  readonly label: string;
  readonly format: unknown;
  readonly bytes: Buffer;
  /** The hash of the value. If present, it is compared instead of the bytes. */
  readonly hash?: number;
}

const RESTORED = 'an instance that has installed a snapshot';
const CODE_ADVICE =
  'Commands must use no clock, random numbers or outside state, and a logged command must keep its behaviour in ' +
  'each later build';
const SNAPSHOT_ADVICE =
  'Check that the snapshot has all of the state, that install restores all of it, and that no build has changed ' +
  'what a logged command does';
const BYTES_ADVICE =
  '. If equal states can give unequal snapshots, give the app a comparison.state, or comparison: { snapshots: false }';
/** Bytes that a message shows before and after the first difference. */
const CONTEXT_BYTES = 100;

export class ReplicaCheck {
  /** Makes the restored instance. */
  readonly #open: (label: string, build: Build) => Promise<Replica>;
  /** By index: the first response of any instance. */
  readonly #responses = new Map<number, Value>();
  /** The commands that the restored instance has yet to apply. */
  readonly #pending: AppliedCommand[] = [];
  #last: AppliedCommand | undefined;
  #restored: Replica | undefined;
  /** The snapshot that the restored instance has installed. */
  #snapshot: StoredSnapshot | undefined;
  #difference: AppTestError | undefined;

  constructor(open: (label: string, build: Build) => Promise<Replica>) {
    this.#open = open;
  }

  /** Applies commands to an instance, and compares its responses. A difference fails the next `compare`. */
  apply(replica: Replica, commands: readonly AppliedCommand[]): ReturnType<RaftApp['apply']> {
    const record = (responses: readonly Uint8Array[]): readonly Uint8Array[] => {
      // The node reports a wrong number of responses.
      if (responses.length === commands.length)
        for (const [i, command] of commands.entries()) this.#record(replica, command, responses[i] as Uint8Array);
      return responses;
    };
    const steps = replica.app.applyInSteps?.(commands);
    for (let step = steps?.next(); step !== undefined; step = steps?.next()) if (step.done) return record(step.value);
    const responses = replica.app.apply(commands);
    return 'then' in responses ? responses.then(record) : record(responses);
  }

  #record({ app, label }: Replica, command: AppliedCommand, response: Uint8Array): void {
    const hash = hashResponse(...comparedPart(response, app.comparison));
    const value = { label, format: app.comparison?.format, bytes: Buffer.from(response), hash };
    const first = this.#responses.get(command.index);
    if (first !== undefined) this.#difference ??= difference(`the response to ${describe(command)}`, [first, value]);
    else {
      this.#responses.set(command.index, value);
      this.#last = { ...command, payload: Buffer.from(command.payload) };
      this.#pending.push(this.#last);
    }
  }

  /**
   * Compares the nodes' instances. They must have applied all commands; it takes their views before it returns.
   * @throws {AppTestError}
   */
  async compare(replicas: readonly Replica[], query: Uint8Array | undefined): Promise<void> {
    const [last, commands] = [this.#last, this.#pending.splice(0)];
    const first = replicas[0] as Replica;
    const { build } = replicas.find((each) => each.build === this.#restored?.build) ?? first;
    const hasChanged = commands.length > 0 || this.#restored?.build !== build;
    const when = last === undefined ? 'at the start' : `after ${describe(last)}`;
    const valuesOf = (all: readonly Replica[]): Promise<[Value[][], Value[]]> =>
      Promise.all([
        Promise.all(hasChanged || query === undefined ? all.map(stateOf) : []),
        Promise.all(query === undefined ? [] : all.map((replica) => resultOf(replica, query))),
      ]);
    const [states, results] = await valuesOf(replicas);
    if (hasChanged) await this.#restore(commands, last, build);
    const [ownStates, ownResults] = await valuesOf([this.#restored as Replica]);
    const error =
      this.#difference ??
      difference(`the state ${when}`, [...states, ...ownStates].flat(), BYTES_ADVICE) ??
      // An asynchronous query may have seen a later command.
      (query !== undefined && this.#pending.length === 0
        ? difference(`the result of the query ${text(query)} ${when}`, [...results, ...ownResults])
        : undefined);
    if (error !== undefined) throw error;
  }

  async close(): Promise<void> {
    const restored = this.#restored;
    this.#restored = undefined;
    await restored?.close();
  }

  /** Brings the restored instance up to `last`, and replaces it. */
  async #restore(commands: readonly AppliedCommand[], last: AppliedCommand | undefined, build: Build): Promise<void> {
    const old = this.#restored;
    if (old !== undefined && last !== undefined) {
      if (commands.length > 0) await this.apply(old, commands);
      const batches = ReadableStream.from(commands.length > 0 ? [commands] : []);
      const bytes = await readOnce((old.app.snapshot?.() ?? old.app.fold?.(this.#snapshot, batches)) as SnapshotSource);
      const { index, term, time } = last;
      this.#snapshot = { index, term, time, read: () => ReadableStream.from([Buffer.from(bytes)]) };
    }
    await this.close();
    this.#restored = await this.#open(RESTORED, build);
    await this.#restored.app.install(this.#snapshot);
  }
}

async function readOnce(source: SnapshotSource): Promise<Buffer> {
  try {
    return await bytesOf(source);
  } finally {
    source.release?.();
  }
}

/** The state of an instance, as a list of one value. Empty if the app offers no bytes to compare. */
async function stateOf({ app, label }: Replica): Promise<Value[]> {
  const { comparison, version = 0 } = app;
  const view = comparison?.state?.() ?? (comparison?.snapshots === false ? undefined : app.snapshot?.());
  const format = `${comparison?.state === undefined ? version : 'state'} ${comparison?.format ?? ''}`;
  return view === undefined ? [] : [{ label, format, bytes: await readOnce(view) }];
}

async function resultOf({ app, label, build }: Replica, query: Uint8Array): Promise<Value> {
  try {
    const bytes = Buffer.from(await app.query(query));
    return { label, format: build, bytes, hash: hashResponse(bytes, bytes.length) };
  } catch (error) {
    return { label, format: build, bytes: Buffer.from(`the error ${errorMessage(error)}`), hash: -1 };
  }
}

function difference(what: string, values: readonly Value[], moreAdvice = ''): AppTestError | undefined {
  for (const other of values) {
    const one = values.find(({ format }) => format === other.format) as Value;
    if (one.hash === undefined ? one.bytes.equals(other.bytes) : one.hash === other.hash) continue;
    const at = one.bytes.findIndex((byte, i) => byte !== other.bytes[i]);
    const from = Math.max(0, (at < 0 ? one.bytes.length : at) - CONTEXT_BYTES);
    const part = ({ bytes, label }: Value): string =>
      `${from > 0 ? '...' : ''}${text(bytes.subarray(from, from + 2 * CONTEXT_BYTES))} on ${label}`;
    const advice = other.label === RESTORED ? SNAPSHOT_ADVICE : CODE_ADVICE;
    const message = `the replicas differ: ${what} is ${part(one)}, and ${part(other)}. ${advice}${moreAdvice}`;
    return new AppTestError('NODES_DIFFER', message);
  }
  return undefined;
}

const describe = ({ index, payload }: AppliedCommand): string => `the command ${text(payload)} at index ${index}`;

function text(bytes: Uint8Array): string {
  return show(Buffer.from(bytes).toString(isUtf8(bytes) ? 'utf8' : 'latin1'));
}
