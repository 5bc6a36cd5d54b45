import { mutantsOf, type Mutant } from '../../mutant.js';

const sharding = mutantsOf('packages/sharding/src');

const DELETION = 'rule 24';
const MEMBERS = 'the reconciler removes only members that the map has given up';
const PLACEMENT = 'nothing is placed on a dead or full host';
const REPLICAS = 'host/local-replicas';

/** Faults of the loop that compares the map of shards with what the hosts have. */
export const RECONCILER: readonly Mutant[] = [
  sharding('a-host-follows-another-map', DELETION, 'host/host-note', 'map.id === own)', 'map.epoch > 0)'),
  sharding(
    'a-host-without-an-id-follows-any-map',
    DELETION,
    'host/host-note',
    '? this.#fits(map) :',
    '? this.#fits(map) || map.epoch > 0 :',
  ),
  sharding(
    'a-tombstone-deletes-a-member',
    DELETION,
    REPLICAS,
    'member.id !== replicaId(',
    "member.id !== '?' + replicaId(",
  ),
  sharding(
    'a-tombstone-deletes-the-last-keys',
    DELETION,
    REPLICAS,
    'owner.last < last || !new',
    'owner.last < last && !new',
  ),
  sharding(
    'a-loading-replica-counts-as-empty',
    DELETION,
    REPLICAS,
    '&& group.isAppBehind)',
    '&& group.isAppBehind && false)',
  ),
  sharding('an-old-tombstone-deletes-a-new-replica', DELETION, REPLICAS, '(replica === last &&', '(replica >= last &&'),
  sharding(
    'a-group-returns-under-its-old-id',
    'rule 19',
    'directory/group-records',
    'returning.map((id) => [id, number])',
    'returning.map((id) => [id, 0 * number])',
  ),
  sharding(
    'an-unknown-member-is-removed',
    MEMBERS,
    'reconcile/group-step',
    'hostsOf(group).includes(host) &&',
    'hostsOf(group).length > 0 &&',
  ),
  sharding(
    'a-deposed-leader-names-the-members',
    MEMBERS,
    'reconcile/reconcile-group',
    'commitIndex < index',
    'commitIndex < 0 * index',
  ),
  sharding('a-replica-with-entries-is-renewed', 'rule 22', 'reconcile/group-step', '?? 0) === 0;', '?? 0) >= 0;'),
  sharding('a-replica-goes-to-a-full-host', PLACEMENT, 'planner/placement', 'free >= bytes', 'free >= 0 * bytes'),
  sharding(
    'a-replica-goes-to-a-host-that-is-down',
    PLACEMENT,
    'planner/placement',
    '&& isUp &&',
    '&& (isUp || bytes >= 0) &&',
  ),
  sharding(
    'a-short-outage-counts-as-death',
    'the scheduler does not flap',
    'reconcile/durations',
    'this.#since = this.#checked;',
    'this.#since = new Map([...this.#since, ...this.#checked]);',
  ),
  sharding(
    'a-malformed-change-enters-the-log',
    'no client stops the directory',
    'directory/check-change',
    'if (!check(change[name]))',
    "if (!check(change[name]) && name === '')",
  ),
  sharding(
    'an-excluded-host-runs-after-a-restart',
    DELETION,
    'host/shard-runtime',
    'await agent.stopIfExcluded();',
    '',
  ),
  sharding(
    'a-host-of-an-earlier-generation-joins',
    DELETION,
    'recovery/generations',
    'generation > host.latest',
    'generation < host.latest',
  ),
];
