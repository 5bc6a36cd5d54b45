import { mutantsOf, type Mutant } from '../../mutant.js';

const sharding = mutantsOf('packages/sharding/src');

const ORDERS = 'changes build only on the served keys of the applied state';
const SHAPES = 'each key has each migration once';
const SWITCH = 'all shards end their logs of calls at one version, and a rollback works until then';

/** Faults of declared apps on shards: in their logs of changes, their deploys, and the end of their logs of calls. */
export const DECLARED_SHARDS: readonly Mutant[] = [
  sharding(
    'commands-overtake-an-order',
    ORDERS,
    'group/shard-evaluator',
    'slot.appliedIndex < index',
    'slot.appliedIndex < 0',
  ),
  sharding(
    'a-command-for-other-keys-is-evaluated',
    ORDERS,
    'group/shard-evaluator',
    'serves(payload) ? app',
    'serves(payload) || index >= 0 ? app',
  ),
  sharding(
    'a-group-migrates-during-a-move',
    SHAPES,
    'group/range-ownership',
    '(this.#leaving ?? this.#coming ?? this.#unswept) !== undefined',
    'this.#unswept !== undefined',
  ),
  sharding(
    'a-move-between-unequal-groups-hangs',
    SHAPES,
    'moves/move-coordinator',
    'error.appCode === SHARDS_DIFFER',
    'error.appCode === `${SHARDS_DIFFER}.`',
  ),
  sharding(
    'unequal-groups-are-merged',
    SHAPES,
    'survey/shard-shapes',
    'a.shape === b.shape',
    'a.version === b.version',
  ),
  mutantsOf('packages/app/src')(
    'a-move-to-shards-drops-idempotency-keys',
    'a copy is whole, or the command fails',
    'shards/assign-keys',
    'droppedResults > 0 && !dropIdempotencyKeys',
    'droppedResults < 0 && !dropIdempotencyKeys',
  ),
  sharding('a-restore-joins-unequal-shards', SHAPES, 'backup/join-shards', 'shapes.size > 1', 'shapes.size > 9'),
  sharding(
    'leaders-are-spread-to-an-older-build',
    'the best build leads',
    'reconcile/spread-leaders',
    'builds.size <= 1',
    'builds.size <= 9',
  ),
  sharding(
    'a-failed-migration-leaves-its-host-ready',
    'a failed migration halts the rollout',
    'declared/local-reports',
    'settled?.includes(group) ?? true',
    'settled?.includes(group) ?? false',
  ),
  sharding(
    'the-switch-ignores-a-host-that-is-down',
    SWITCH,
    'switch/agreement',
    'const ofHosts = Object.keys(hosts)',
    'const ofHosts = Object.keys(hosts).filter((id) => view.host(id))',
  ),
  sharding(
    'the-switch-ignores-another-version',
    SWITCH,
    'switch/agreement',
    'app.version !== version',
    'app.version < version',
  ),
  sharding(
    'the-switch-ignores-an-exceeded-limit',
    SWITCH,
    'switch/agreement',
    'app.obstacles.map(',
    'app.obstacles.slice(9).map(',
  ),
  sharding(
    'the-switch-ignores-a-group-of-another-version',
    SWITCH,
    'switch/agreement',
    'leader.log.version === version',
    'leader.log.version > 0',
  ),
  sharding('the-switch-trusts-a-deposed-leader', SWITCH, 'switch/agreement', '> (leader?.term ?? 0)', '> Infinity'),
  sharding(
    'the-switch-needs-no-backup',
    SWITCH,
    'switch/service-switch',
    'problem === undefined ? [] : [problem]',
    'problem === undefined ? [] : []',
  ),
  sharding(
    'the-switch-trusts-an-old-survey',
    SWITCH,
    'switch/service-switch',
    'switchObstacles(view, version)',
    'switchObstacles(known, version)',
  ),
  sharding(
    'the-last-version-is-final-at-once',
    SWITCH,
    'directory/change-map',
    'isFinal && last?.version !== version',
    'isFinal && version < 0',
  ),
  sharding(
    'the-last-version-changes',
    SWITCH,
    'directory/change-map',
    'last?.isFinal === true',
    'last?.isFinal === true && version < 0',
  ),
  sharding(
    'the-last-version-reaches-an-older-directory',
    SWITCH,
    'directory/directory-app',
    '(LAST_VERSION_SINCE, clusterVersion',
    '(LAST_VERSION_SINCE - 1, clusterVersion',
  ),
  sharding(
    'a-host-ignores-the-last-version',
    SWITCH,
    'declared/host-sharded-app',
    '(serviceVersion = lastVersion)',
    '(serviceVersion = { ...lastVersion, version: Infinity })',
  ),
  sharding(
    'an-empty-replacement-prevents-a-rollback',
    SWITCH,
    'declared/shard-group',
    'serving.settled > 0',
    'serving.settled < 0',
  ),
];
