import { type Mutant, mutantsOf } from './mutant.js';

const app = mutantsOf('packages/app/src');
const ATOMIC = 'a command is atomic';
const EXACT = 'a value comes back as it was';
const VERSIONS = 'an entry is applied by the version in force';
const TASKS = 'a timer fires once, and an effect runs at least once';

/** Faults of declared apps. */
export const DECLARED: readonly Mutant[] = [
  app(
    'failed-command-keeps-its-rows',
    ATOMIC,
    'state/transaction',
    'for (const [, rows] of this.#rows) rows.rollBack()',
    'void this.#rows',
  ),
  app('table-outlives-its-command', ATOMIC, 'state/transaction', "this.#access.mode = 'ended';", ''),
  app(
    'query-may-change-a-table',
    ATOMIC,
    'machine/runner',
    "new Transaction(stored, 'read', key)",
    "new Transaction(stored, 'write', key)",
  ),
  app(
    'object-in-two-rows-is-stored',
    EXACT,
    'state/check-value',
    'owner !== undefined && !Object.isFrozen(object)',
    'owner !== undefined && Object.isFrozen(object)',
  ),
  app('negative-zero-is-json', EXACT, 'state/check-value', ' || Object.is(value, -0)', ''),
  app(
    'snapshot-sees-later-commands',
    'a snapshot is a view',
    'machine/snapshot',
    'const { fields, tables } = cloneState(state);',
    'const { fields, tables } = { ...cloneState(state), ...state };',
  ),
  app(
    'client-may-write-a-leader-entry',
    'only the leader stamps entries',
    'host/requests',
    'if (this.#ownEntries.has(payload)) return payload;',
    'if (Buffer.from(payload).includes(\'"now"\')) return payload;',
  ),
  app(
    'latest-rules-apply-old-entries',
    VERSIONS,
    'machine/machine',
    'const { app } = this.rules as Version;',
    'const { app } = this.latest;',
  ),
  app(
    'command-runs-during-a-pause',
    VERSIONS,
    'machine/machine',
    'if (pausedFor !== undefined) return migrating(',
    'if (pausedFor?.version === 0) return migrating(',
  ),
  app(
    'input-of-an-old-version-is-applied',
    VERSIONS,
    'machine/machine',
    'if (manifest.version !== version)',
    'if (version < 0)',
  ),
  app(
    'upgrade-needs-no-pause',
    VERSIONS,
    'machine/machine',
    'pausedFor !== undefined && isSameVersion(pausedFor, target)',
    'isSameVersion(pausedFor ?? target, target)',
  ),
  app(
    'trial-migration-changes-the-state',
    VERSIONS,
    'machine/versions',
    'undefined : cloneState(old)',
    'undefined : { ...cloneState(old), ...old }',
  ),
  app(
    'upgrade-does-not-wait-for-members',
    VERSIONS,
    'host/upgrade',
    'if (code.version !== target.version) return',
    'if (code.version !== target.version) return [];\n    if (code.version === 0) return',
  ),
  app('fired-timer-stays', TASKS, 'machine/machine', 'this.tasks.delete(task.key, task.id);', ''),
  app(
    'repeated-result-counts-again',
    TASKS,
    'machine/task-entries',
    'if (task?.due !== due || task.error',
    'if (task === undefined || due < 0 || task.error',
  ),
];
