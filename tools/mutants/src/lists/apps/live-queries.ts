import { type Mutant, mutantsOf } from '../../mutant.js';

const app = mutantsOf('packages/app/src');
const CHANGES = 'a watch misses no change';
const ORDER = 'a watch yields no result older than its last one, or than a command of its client';

/** Faults of the watches of declared apps. */
export const LIVE_QUERIES: readonly Mutant[] = [
  app('live-query-misses-a-row', CHANGES, 'live/range-index', 'low <= key', 'low < key'),
  app('live-query-misses-a-field', CHANGES, 'live/dependencies', 'this.#byField.get(name)?.forEach(take);', ''),
  app('live-query-ignores-now', CHANGES, 'state/read-set', 'this.usesNow = true', 'this.usesNow = false'),
  app('live-query-trusts-its-node', ORDER, 'live/live-queries', "readState('linearizable'", "readState('local'"),
  app('live-query-lacks-own-command', ORDER, 'client/caller', 'this.#watches.writesOf(key)?.add(response);', ''),
  app('live-query-compares-two-groups', ORDER, 'client/own-writes', ' && group === this.#group', ''),
];
