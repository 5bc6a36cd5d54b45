import { type AppError, type AppliedCommand, type StoredSnapshot, systemClock } from '@lolraft/raft-core';
import { complete, unwrapResponse } from '@lolraft/raft-core/internal';
import { recordMigrations } from '../../src/changes/record-migrations.js';
import { Replica } from '../../src/host/replica.js';
import { Workers } from '../../src/host/workers.js';
import type { DeclaredApp } from '../../src/index.js';
import { encodeMessage, type Operation, textOf } from '../../src/machine/messages.js';
import { decodeResult } from '../../src/machine/response.js';
import { decode, encode } from '../../src/state/codec.js';

export const START = Date.UTC(2030, 0, 1);

/**
 * One replica and its log, without Raft: each write is prepared, evaluated and applied at once. The first request
 * writes the initial state. An app from `asReleased` gets a log of calls.
 */
export class TestLog {
  readonly replica: Replica;
  readonly workers: Workers;
  readonly lines: string[] = [];
  readonly entries: AppliedCommand[] = [];
  readonly responses: Uint8Array[] = [];
  date = START;
  maxBytes = 2 ** 21;
  lastIndex = 0;
  appliedIndex = 0;

  constructor(app: DeclaredApp, seed?: string) {
    const clock = Object.assign(Object.create(systemClock()), { date: () => this.date });
    this.workers = new Workers(app);
    this.replica = new Replica(app, { log: (line) => this.lines.push(line), workers: this.workers, clock, seed });
  }

  get machine() {
    return this.replica.machine;
  }

  get evaluator() {
    return this.replica.app.entryEvaluator!;
  }

  /** Writes the initial state of a log of changes, unless the replica has a state. */
  begin(): this {
    if (this.machine.mode === 'changes' && this.machine.meta.manifest === undefined) this.#write(this.stage());
    return this;
  }

  /** Writes a migration except for its last entry, which it returns. */
  stage(lines = complete(recordMigrations(this.machine.code, this.machine, []))): Operation {
    this.#write({ type: 'beginMigration', build: '' });
    const base = this.machine.meta.base!;
    for (const [position, text] of lines.entries()) this.#write({ type: 'fragment', base, position }, text);
    const target = this.machine.code.manifest;
    return { type: 'commitMigration', base, fragments: lines.length, target, migrations: [] };
  }

  request(type: string, name: string, input?: unknown): Uint8Array {
    this.begin();
    const { name: app, version } = this.machine.latest.app;
    return encodeMessage(
      { type, app, cluster: app, version, name },
      encode(input, () => 'the input'),
    );
  }

  prepare(name: string, input?: unknown): Uint8Array {
    return this.replica.requests.prepare(this.request('call', name, input));
  }

  /** The entry of a prepared call. The test decides whether to `commit` it. */
  evaluate(call: Uint8Array): AppliedCommand {
    const { appliedIndex, maxBytes } = this;
    const slot = { term: 1, index: ++this.lastIndex, appliedIndex, isIdle: true, maxBytes };
    return { index: slot.index, term: 1, time: 0, payload: this.evaluator.evaluate(call, slot)! };
  }

  commit(entry: AppliedCommand): unknown {
    const response = this.#apply(entry);
    return decodeResult(unwrapResponse(this.evaluator.responseToCaller?.(entry.index) ?? response));
  }

  #apply(entry: AppliedCommand): Uint8Array {
    const [response] = this.replica.app.apply([entry]) as Uint8Array[];
    this.appliedIndex = entry.index;
    this.lastIndex = Math.max(this.lastIndex, entry.index);
    this.entries.push(entry);
    this.responses.push(response!);
    return response!;
  }

  append(call: Uint8Array): unknown {
    return this.commit(this.evaluate(call));
  }

  call(name: string, input?: unknown): unknown {
    return this.append(this.prepare(name, input));
  }

  operate(operation: Operation): unknown {
    return this.begin().#write(operation);
  }

  #write(operation: Operation, text?: string): unknown {
    return this.append(this.replica.entries.own(operation, text));
  }

  query(name: string, input?: unknown): unknown {
    return decode(textOf(this.replica.requests.query(this.request('query', name, input)) as Uint8Array));
  }

  snapshot(): Promise<Buffer> {
    return bytesOf(this.machine.snapshot().read());
  }

  /** A new replica with the code `app` that has applied this log. */
  replay(app: DeclaredApp): TestLog {
    const other = new TestLog(app);
    for (const entry of this.entries) other.#apply(entry);
    return other;
  }

  /** A new replica with the code `app` that has loaded a snapshot of this one. */
  async restore(app: DeclaredApp): Promise<TestLog> {
    const other = new TestLog(app);
    await other.machine.install(stored(await this.snapshot()));
    other.entries.push(...this.entries);
    other.lastIndex = other.appliedIndex = this.appliedIndex;
    return other;
  }
}

export async function bytesOf(pieces: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<Buffer> {
  const all: Uint8Array[] = [];
  for await (const piece of pieces) all.push(piece);
  return Buffer.concat(all);
}

export function stored(bytes: Uint8Array, pieceLength = 1_000): StoredSnapshot {
  async function* read() {
    for (let at = 0; at < bytes.length; at += pieceLength) yield bytes.subarray(at, at + pieceLength);
  }
  return { index: 1, term: 1, time: 0, read };
}

export function thrown(call: () => unknown): AppError {
  try {
    call();
  } catch (error) {
    return error as AppError;
  }
  throw new Error('the call did not throw');
}

export function rejection(promise: Promise<unknown>): Promise<AppError> {
  return promise.then(
    () => Promise.reject(new Error('the promise was not rejected')),
    (error: unknown) => error as AppError,
  );
}
