import { type Mutant, mutantsOf } from '../../mutant.js';

const app = mutantsOf('packages/app/src');
const core = mutantsOf('packages/raft-core/src');
const sqlite = mutantsOf('packages/app-sqlite/src');
const BASE = 'rule 28';
const FITS = 'rule 29';
const LIMITS = 'rule 31';
const NEWER = 'rule 30';

/** Faults of apps that replicate changes. */
export const CHANGES: readonly Mutant[] = [
  app('stale-changes-are-applied', BASE, 'changes/change-log', ' || changes.base !== meta.base', ''),
  app(
    'queries-see-the-working-state',
    BASE,
    'changes/working-state',
    'cloneState(state);',
    '{ ...cloneState(state), ...state };',
  ),
  app(
    'working-state-outlives-a-skipped-entry',
    BASE,
    'changes/evaluator',
    'base !== this.#machine.meta.base',
    "base === ''",
  ),
  app(
    'working-state-keeps-refused-changes',
    BASE,
    'changes/evaluator',
    'this.#lastIndex > lastIndex',
    'this.#lastIndex < -lastIndex',
  ),
  app('large-changes-pass', BASE, 'changes/working-state', 'if (bytes > maxBytes)', 'if (bytes < 0)'),
  app(
    'migration-ignores-later-changes',
    BASE,
    'changes/migration-log',
    'if (base !== meta.base) return',
    "if (base === '-') return",
  ),
  core('retry-in-flight-is-evaluated', BASE, 'node/group/evaluation', 'this.#inFlight.has(call) || ', ''),
  core(
    'rejected-state-is-evaluated',
    'rule 23',
    'node/group/evaluation',
    'this.keep?.term === term',
    'this.keep?.term === -term',
  ),
  app('migration-runs-again', FITS, 'changes/migration-log', '...(meta.migrations ?? []), ', ''),
  app('new-query-meets-an-old-state', FITS, 'changes/build', 'return this.error ?? this.problem;', 'return undefined;'),
  app(
    'branch-migrates-without-the-other',
    FITS,
    'changes/plan',
    'pending.length > 0 && unknown.length > 0',
    'pending.length < 0',
  ),
  app(
    'failed-migration-keeps-its-rows',
    FITS,
    'changes/record-migrations',
    'cloneState(state);',
    '{ ...cloneState(state), ...state };',
  ),
  app('failed-build-keeps-the-lead', FITS, 'changes/deploy', 'isBlocked(this.#host.clock) ?', 'isStuck ?'),
  app('priority-outranks-migrations', FITS, 'changes/deploy', 'compareBuilds(voter, own) <= 0 && ', ''),
  app(
    'unfinished-migration-repeats-at-once',
    FITS,
    'changes/migration-log',
    'meta.attempts.count + 1',
    'meta.attempts.count',
  ),
  app('newer-caller-is-served', NEWER, 'group/callers', 'if (!this.#known.has(id))', "if (this.#known.has(id + '-'))"),
  app('newer-field-is-dropped', NEWER, 'group/callers', 'missingFrom(drops, dropped)', 'missingFrom(dropped, drops)'),
  app('newer-timer-fails', NEWER, 'host/scheduler', 'if (waits) continue;', 'void waits;'),
  sqlite('failed-statement-is-not-recorded', BASE, 'sql/recording', 'step[3] = code;', 'this.#steps.pop();'),
  sqlite('replay-forgets-the-draws-of-reads', BASE, 'sql/replay', 'draws = step[2]', 'draws += 0'),
  sqlite('replay-hides-other-rows', 'rule 23', 'store/sqlite-engine', 'set(index, difference.hash)', 'set(index, 0)'),
  sqlite('evaluation-is-not-rolled-back', BASE, 'store/evaluation', 'writer?.rollBack();', 'void writer;'),
  sqlite(
    'deferred-key-is-acknowledged',
    BASE,
    'store/sqlite-engine',
    'return this.#knownFailure;',
    'return undefined;',
  ),
  sqlite('migration-commits-without-its-record', FITS, 'store/migrator', '...records, ', ''),
  sqlite('rebuild-drops-a-merged-column', FITS, 'sql/try-migrations', 'guard?.check(sql);', ''),
  app(
    'newer-timer-loses-a-field',
    NEWER,
    'changes/waiting-tasks',
    'migrations <= this.#migrations',
    'migrations > this.#migrations',
  ),
  app(
    'newer-query-loses-a-field',
    NEWER,
    'changes/changes-mode',
    'callers.queryLacks(request, input)',
    'callers.queryLacks(request, input.slice(0, 0))',
  ),
  app('newer-caller-moves-no-leader', NEWER, 'changes/deploy', ' || a.missing - b.missing', ''),
  app(
    'caller-does-not-wait-for-its-version',
    NEWER,
    'calls/calls-mode',
    'true && version > app.version',
    'true && version > app.version + 1',
  ),
  app(
    'a-call-survives-its-limit-by-a-catch',
    LIMITS,
    'guard/call-limits',
    'if (error !== undefined) throw this.#failed(call, error, notice);',
    '',
  ),
  app(
    'a-retry-of-a-committed-command-is-refused',
    LIMITS,
    'changes/changes-mode',
    'appCode === LIMIT_EXCEEDED || appCode === FUNCTION_SUSPENDED',
    '[LIMIT_EXCEEDED, FUNCTION_SUSPENDED].length === 0',
  ),
  app('a-running-query-costs-an-election', LIMITS, 'guard/notices', "cause === 'running'", "cause === 'slow'"),
  app(
    'a-notice-refuses-other-inputs',
    LIMITS,
    'guard/incidents',
    'each.input === input).at(',
    'each.input === input || each.notice !== undefined).at(',
  ),
  app('an-earlier-notice-replaces-a-later-one', LIMITS, 'guard/incidents', 'sentAt > sentAt', 'sentAt < 0'),
  app(
    'logged-command-is-refused',
    LIMITS,
    'guard/call-limits',
    'if (mayFail) this.#throwIfRefused',
    'this.#throwIfRefused',
  ),
  app('restore-migrates-without-consent', FITS, 'inspect/restore-plan', 'pending.length === 0', 'pending.length >= 0'),
  mutantsOf('apps/raftctl/src')(
    'skip-makes-changes-stale',
    BASE,
    'offline/log-skip',
    'if (count > 0)',
    'if (count < 0)',
  ),
];
