import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { DeclaredApp } from '@lolraft/app';
import { decodeResult, encode, encodeMessage, type Engine, type Entry, Replica, Workers } from '@lolraft/app/internal';
import { AppError, type AppliedCommand, type SnapshotSource, type StoredSnapshot } from '@lolraft/raft-core';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import { until } from '@lolraft/tool-process-kit';
import type { Sql } from './app.js';
import { BINDING } from './binding.js';

export const STAMP = { now: Date.UTC(2030, 0, 2, 3, 4, 5, 678), seed: 's' };

export async function textOf(source: SnapshotSource): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of source.read()) chunks.push(chunk);
  source.release?.();
  return Buffer.concat(chunks);
}

export function stored(bytes: Uint8Array): StoredSnapshot {
  return {
    index: 0,
    term: 0,
    time: 0,
    async *read() {
      yield bytes;
    },
  };
}

export type Call = readonly [name: string, input: unknown];

const inputOf = ([name, input]: Call): string => encode(input, () => name);

/**
 * A replica on a file, without Raft, so that a test chooses the batches. It does the work of a leader when the test
 * says so. Its date is 2030-01-02T03:04:05.678Z. An app from `asReleased` gets a log of calls.
 */
export class TestReplica implements AsyncDisposable {
  readonly folder = mkdtempSync(path.join(tmpdir(), 'lol-sqlite-'));
  readonly replica: Replica;
  readonly log: AppliedCommand[] = [];
  readonly lines: string[] = [];
  readonly responses: Uint8Array[] = [];
  /** The limit of an entry with changes. */
  maxBytes = 2 ** 21;
  clusterVersion = 11;
  /** As in a group, a write that has to wait keeps its buffer. */
  #waiting: readonly [Call, Uint8Array] | undefined;

  constructor(app: DeclaredApp, storage: 'file' | 'memory' = 'file', sqlite = BINDING) {
    try {
      this.replica = new Replica(app, {
        workers: new Workers(app),
        log: (line) => void this.lines.push(line),
        folder: storage === 'file' ? this.folder : undefined,
        sqlite,
      });
    } catch (error) {
      rmSync(this.folder, { recursive: true });
      throw error;
    }
  }

  get engine(): Engine {
    return this.replica.machine.engine!;
  }

  /** Returns each result, or the code of its error. The first batch creates the database. */
  async batch(...calls: readonly Call[]): Promise<unknown[]> {
    const { machine } = this.replica;
    if (machine.mode === 'calls') {
      const init = machine.latest.manifest;
      return this.apply(calls.map((call, i) => this.#entry(i + 1, { ...this.#headerOf(call), init }, inputOf(call))));
    }
    if (machine.meta.manifest === undefined) await this.migrate();
    const results: unknown[] = [];
    while (results.length < calls.length) {
      let entries: AppliedCommand[] = [];
      await until(() => (entries = this.evaluate(...calls.slice(results.length))).length > 0, 'a call is evaluated');
      const outcomes = await this.apply(entries);
      // Like a client, this loop repeats the calls that a failure at the commit has made stale.
      results.push(...outcomes.filter((outcome) => outcome !== 'VERSION_PENDING'));
    }
    return results;
  }

  /** The entries of one turn, which may be fewer than the calls. */
  evaluate(...calls: readonly Call[]): AppliedCommand[] {
    return this.evaluateAfter([], calls);
  }

  /** Like `evaluate`, behind entries that are not applied yet. */
  evaluateAfter(inFlight: readonly AppliedCommand[], calls: readonly Call[]): AppliedCommand[] {
    const evaluator = this.replica.app.entryEvaluator!;
    const appliedIndex = this.log.length;
    const entries: AppliedCommand[] = [];
    for (const call of calls) {
      const { maxBytes, clusterVersion } = this;
      const index = appliedIndex + inFlight.length + entries.length + 1;
      const slot = { index, term: 1, appliedIndex, isIdle: true, maxBytes, clusterVersion };
      const message =
        this.#waiting?.[0] === call ? this.#waiting[1] : encodeMessage(this.#headerOf(call), inputOf(call));
      const payload = evaluator.evaluate(message, slot);
      this.#waiting = payload === undefined ? [call, message] : undefined;
      if (payload === undefined) break;
      entries.push({ index: slot.index, term: 1, time: 0, payload });
    }
    evaluator.endBatch(appliedIndex + inFlight.length + entries.length);
    return entries;
  }

  /** Tries the pending migrations, and returns the entries that apply them. */
  async record(signal: AbortSignal = new AbortController().signal, fragments = 1): Promise<AppliedCommand[]> {
    const { machine, modes } = this.replica;
    await this.apply([this.#entry(1, { type: 'beginMigration', build: '', ...STAMP })]);
    const migrations = modes.changes.build.plan.pending;
    const text = await this.engine.recordMigrations(
      migrations.map(({ name }) => name),
      STAMP,
      signal,
    );
    const header = { base: machine.meta.base!, ...STAMP };
    const length = Math.ceil(text.length / fragments);
    const target = machine.code.manifest;
    return [
      ...Array.from({ length: fragments }, (_, position) =>
        this.#entry(
          position + 1,
          { type: 'fragment', position, ...header },
          text.slice(position * length, (position + 1) * length),
        ),
      ),
      this.#entry(fragments + 1, { type: 'commitMigration', fragments, target, migrations, ...header }),
    ];
  }

  async migrate(): Promise<void> {
    await this.apply(await this.record());
  }

  #headerOf([name]: Call): Entry {
    const { rules, latest } = this.replica.machine;
    return { type: 'command', name, version: (rules ?? latest).app.version, ...STAMP };
  }

  #entry(offset: number, entry: Entry, input?: string): AppliedCommand {
    return { index: this.log.length + offset, term: 1, time: 0, payload: encodeMessage(entry, input) };
  }

  async apply(commands: readonly AppliedCommand[]): Promise<unknown[]> {
    this.log.push(...commands);
    const responses = await this.replica.app.apply(commands);
    this.responses.push(...responses);
    return responses.map((response) => {
      try {
        return decodeResult(unwrapResponse(response));
      } catch (error) {
        if (error instanceof AppError) return error.appCode;
        throw error;
      }
    });
  }

  /**
   * For a log of calls: a replica of a later version that has applied this log, and has then tried and run `migrate`.
   * @throws the error of the trial.
   */
  async upgraded(app: DeclaredApp): Promise<TestReplica> {
    const next = new TestReplica(app, 'memory');
    try {
      await next.apply(this.log);
      const { calls, latest } = next.replica.machine;
      calls.tryMigration(latest);
      for (const type of ['pause', 'upgrade'] as const)
        await next.apply([next.#entry(1, { type, target: latest.manifest, ...STAMP })]);
      return next;
    } catch (error) {
      await next[Symbol.asyncDispose]();
      throw error;
    }
  }

  async sql(sql: Sql): Promise<unknown> {
    return (await this.batch(['sql', sql]))[0];
  }

  async state(): Promise<string> {
    return String(await textOf(this.replica.machine.comparableState()));
  }

  /** The `state` without `Meta.base`, to compare replicas whose last entries have different indexes. */
  async contents(): Promise<string> {
    return (await this.state()).replace(`"base":"${this.replica.machine.meta.base}"`, '');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.replica.machine.engine?.close();
    rmSync(this.folder, { recursive: true });
  }
}
