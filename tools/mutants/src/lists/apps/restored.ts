import { type Mutant, mutantsOf } from '../../mutant.js';

const app = mutantsOf('packages/app/src');
const sharding = mutantsOf('packages/sharding/src');
const KEYS = 'after a restore, an effect has the key of an older one if and only if they are equal';
const EFFECTS = 'a backup of shards loses no effect between them';
const VERSIONS = 'a restored shard key keeps its data and its version';

/** Faults in the backups and restores of declared apps. */
export const RESTORED_APPS: readonly Mutant[] = [
  app(
    'effect-key-ignores-its-input',
    KEYS,
    'machine/context',
    "hasInputKeys === true && kind === 'effect'",
    "hasInputKeys === false && kind === 'effect'",
  ),
  app(
    'effect-key-changes-in-old-entries',
    KEYS,
    'machine/evaluate',
    'hasInputKeys: entry.hasInputKeys',
    'hasInputKeys: true',
  ),
  app('effect-key-depends-on-property-order', KEYS, 'state/codec', 'Object.keys(value).sort()', 'Object.keys(value)'),
  app('effect-key-version-is-not-in-backups', KEYS, 'old-log/call-log', "{ ...meta, inputKeys: 'used' }", 'meta'),
  app(
    'effect-key-raises-an-upgraded-cluster',
    'rule 20',
    'old-log/call-log',
    'entry.plansInputKeys === true',
    'entry.init !== undefined',
  ),
  app(
    'shard-backup-lets-effects-begin',
    EFFECTS,
    'host/handler-runs',
    'caused it.\n    await this.#holds;',
    'caused it.',
  ),
  app('shard-backup-lets-effects-end', EFFECTS, 'host/handler-runs', 'its task.\n    await this.#holds;', 'its task.'),
  app('shard-backup-ignores-an-election', EFFECTS, 'shards/shard-replica', 'scheduler.leads && changes', 'changes'),
  app(
    'shard-backup-ignores-a-move',
    EFFECTS,
    'shards/shard-replica',
    'changes === this.#servingChanges',
    'changes <= this.#servingChanges',
  ),
  sharding('shard-backup-trusts-an-expired-hold', EFFECTS, 'backup/capture-service', '    this.#held = [];\n', ''),
  app(
    'newer-key-is-written-before-its-version',
    VERSIONS,
    'shards/shard-replica',
    ' && !this.#machine.tasks.newerKeys.has(key)',
    '',
  ),
  app(
    'newer-key-is-read-before-its-version',
    VERSIONS,
    'shards/shard-replica',
    'newerKeys.has(key) && this',
    "newerKeys.has('') && this",
  ),
  app('newer-key-loses-its-tasks', VERSIONS, 'old-log/shards/calls-runner', 'tasks.byId.valuesArray()', '[]'),
];
