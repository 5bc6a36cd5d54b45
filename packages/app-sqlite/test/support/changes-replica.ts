import { encode, encodeMessage, type Engine, type Entry } from '@lolraft/app/internal';
import type { AppliedCommand } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { changesApp } from './app.js';
import { STAMP, TestReplica } from './test-replica.js';

export type Call = readonly [name: string, input: unknown];

/** A `TestReplica` of an app that replicates changes. It does the work of a leader when the test says so. */
export class ChangesReplica extends TestReplica {
  static async migrated(
    migrations: Record<string, string>,
    storage?: 'file' | 'memory',
    parts?: object,
  ): Promise<ChangesReplica> {
    const test = new ChangesReplica(changesApp(migrations, parts), storage);
    await test.migrate();
    return test;
  }

  get engine(): Engine {
    return this.replica.machine.engine!;
  }

  /** The entries of one turn, which may be fewer than the calls. */
  evaluate(...calls: readonly Call[]): AppliedCommand[] {
    const evaluator = this.replica.app.entryEvaluator!;
    const appliedIndex = this.log.length;
    const entries: AppliedCommand[] = [];
    for (const [name, input] of calls) {
      const slot = { index: appliedIndex + entries.length + 1, term: 1, appliedIndex, isIdle: true, maxBytes: 65_536 };
      const call = encodeMessage(
        { type: 'command', name, version: 1, ...STAMP },
        encode(input, () => name),
      );
      const payload = evaluator.evaluate(call, slot);
      if (payload === undefined) break;
      entries.push({ index: slot.index, term: 1, time: 0, payload });
    }
    evaluator.endBatch(appliedIndex + entries.length);
    return entries;
  }

  override async batch(...calls: readonly Call[]): Promise<unknown[]> {
    const results: unknown[] = [];
    while (results.length < calls.length) {
      let entries: AppliedCommand[] = [];
      await until(() => (entries = this.evaluate(...calls.slice(results.length))).length > 0, 'a call is evaluated');
      results.push(...(await this.apply(entries)));
    }
    return results;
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
    const target = machine.latest.manifest;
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

  /** A replica of another build that has applied this log. By default, that build has no schema and no command. */
  async follower(migrations?: Record<string, string>, storage: 'file' | 'memory' = 'memory'): Promise<ChangesReplica> {
    const app =
      migrations === undefined ? changesApp({ none: '' }, { commands: { none: () => 0 } }) : changesApp(migrations);
    const follower = new ChangesReplica(app, storage);
    await follower.apply(this.log);
    return follower;
  }

  #entry(offset: number, entry: Entry, input?: string): AppliedCommand {
    return { index: this.log.length + offset, term: 1, time: 0, payload: encodeMessage(entry, input) };
  }
}
