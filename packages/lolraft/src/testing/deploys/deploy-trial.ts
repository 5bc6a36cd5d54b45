import type { DeclaredApp } from '@lolraft/app';
import type { MigrationReport, Replica } from '@lolraft/app/internal';
import { bytesOf } from '../difference.js';
import type { History } from '../history.js';
import { checkWaitingTasks, migrateAndCheck } from './check-build.js';
import { checkOldCode, impliedCalls, REMOVE_LATER } from './old-code.js';
import { showReports } from './reports.js';
import { type CopyOptions, StateCopy } from './state-copy.js';
import { type Call, UsedCalls } from './used-calls.js';
import type { Loss } from './memory-probe.js';

/** Each earlier state is copied and migrated, so their number and their total size are bounded. */
const MAX_STATES = 48;
const MAX_BYTES = 2 * 1024 * 1024;

const ADVICE = `${REMOVE_LATER}. If all nodes stop for this deploy, pass { rolling: false }`;
const ROLLBACK_ADVICE = 'Migrations stay, so roll back to a later build';

/** See `DeployOptions`. */
export interface DeploySettings {
  readonly rolling: boolean;
  readonly print: boolean;
}

interface TrialOptions extends CopyOptions, DeploySettings {
  readonly history: History;
}

/** Tries the deploys of a test cluster. It uses copies, because no migration can be undone. */
export class DeployTrial {
  readonly calls = new UsedCalls();
  /** Each build that has run, with the index at which a deploy was tried on it. */
  readonly #builds: { readonly app: DeclaredApp; readonly index: number }[] = [];
  /** The last build that had all applied migrations. */
  #newest: DeclaredApp | undefined;

  /** @throws {AppTestError} */
  async check({ machine, modes }: Replica, app: DeclaredApp, options: TrialOptions): Promise<MigrationReport[]> {
    const old = machine.latest.app;
    const index = options.history.lastIndex;
    this.#builds.push({ app: old, index });
    if (!modes.changes.build.plan.isBehind) this.#newest = old;
    const state = await bytesOf(machine.snapshot());
    await using next = new StateCopy(app, options);
    const loaded = { read: () => [state] };
    await next.load(loaded);
    const { pending, isBehind } = next.plan;
    const reports = await migrateAndCheck(next, loaded);
    // The reports may explain why a later check fails.
    showReports(reports, options.print);
    // After a rollback, the tasks of the newer build wait for its return.
    if (!isBehind && this.#builds.every((each) => each.app !== app)) checkWaitingTasks(next, old);
    if (isBehind || (pending.length > 0 && options.rolling)) await this.#checkOlderBuild(next, old, state, options);
    return reports;
  }

  /**
   * Checks that the older build works on the migrated data.
   * @param next has `state` after its migrations. In a rollback, it is the older build.
   */
  async #checkOlderBuild(next: StateCopy, old: DeclaredApp, state: Buffer, options: TrialOptions): Promise<void> {
    const { isBehind } = next.plan;
    await using other = new StateCopy(isBehind ? (this.#newest ?? old) : old, options);
    const count = Math.min(MAX_STATES, Math.floor(MAX_BYTES / state.length));
    const known: Loss[] = [];
    const calls = this.calls.list();
    const [older, newer] = isBehind ? [next, other] : [other, next];
    const check = (some: readonly Call[]): Promise<void> =>
      checkOldCode(older, newer, [...some, ...impliedCalls(older)], isBehind ? ROLLBACK_ADVICE : ADVICE, known);
    if (!isBehind) {
      await older.load({ read: () => [state] });
      await check(calls);
    }
    // On the last state, a command may refuse its input as a duplicate, or find no row. So calls also run on the state
    // that they had. A rollback has only those states, and the ones before each deploy.
    const deploys = isBehind ? this.#builds.map((each) => each.index) : [];
    const indexes = new Set([...deploys, ...[...new Set(calls.map(({ after }) => after))].slice(0, count)]);
    await using cursor = new StateCopy(newer.app, options);
    // A later state shows the properties that an earlier call has written.
    for (const [at, earlier] of (await options.history.statesAt(indexes, cursor)).reverse()) {
      // A migration need not work on data that the test has changed since.
      await older.load(earlier);
      if ((await older.migrate()) !== undefined) continue;
      await newer.load(older.machine.snapshot());
      if (newer.plan.pending.length === 0 || (await newer.migrate()) !== undefined) continue;
      await check(deploys.includes(at) ? calls : calls.filter(({ after }) => after === at));
    }
  }
}
