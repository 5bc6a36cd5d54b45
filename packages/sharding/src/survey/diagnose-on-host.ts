// The rules that only a host can apply. They are apart from `diagnoseShards`, so that clients do not load them.
import { errorOf, type Problem, unknownOf, warningOf, withoutNote } from '@lolraft/raft-client/internal';
import { MethodNotFoundError } from '@lolraft/raft-core';
import { unconvertedProblem } from '../host/conversion.js';
import { conditionsOf } from '../planner/conditions.js';
import { planAhead } from '../planner/plan.js';
import { diagnoseShards, downHosts, isDirectoryDown, namesText } from './diagnose.js';
import type { ServiceHealth } from './health.js';
import type { ServiceView } from './service-view.js';
import { MAX_MOVE_STALL, type Stalled } from './stalled-transfers.js';

const MAYBE_PARTITIONED = 'this host may be the one that is cut off: check the others before you recover anything';
export const NO_MAP = unknownOf('noMap', 'this host has no shard map yet', undefined);
const INFERRED_MAP = unknownOf(
  'noMap',
  'the directory has not confirmed the shard map',
  'check that this host reaches the hosts of the directory',
);

/** The problems of `raftctl shards ls`, without keys, and those that need the planner or earlier surveys. */
export function diagnoseOnHost(view: ServiceView, health: ServiceHealth, stalled: Stalled): Problem[] {
  const detail = downHosts(health).length > 0 ? MAYBE_PARTITIONED : undefined;
  const unconverted = unconvertedProblem(view.map, view.leader(view.map.first)?.leadership?.membership);
  return [
    ...diagnoseShards(health).map((each) => withoutNote(each.kind === 'noMajority' ? { ...each, detail } : each)),
    ...drainProblems(view, health),
    ...stallProblems(stalled.moves),
    ...stalled.loads,
    ...(unconverted === undefined ? [] : [unconverted]),
    ...(view.map.isInferred === true ? [INFERRED_MAP] : []),
  ];
}

/** @param obstacle Why the app refuses the conversion to shards. A restart with shards is then the wrong advice. */
export function diagnoseWithoutMap(ofMembers: readonly Problem[], obstacle: string | undefined): Problem[] {
  if (obstacle !== undefined)
    return [
      errorOf('conversion', obstacle, undefined),
      ...ofMembers.filter(({ kind }) => kind !== 'conversion'),
      NO_MAP,
    ];
  return ofMembers.length === 0 ? [{ ...NO_MAP, advice: 'if that lasts, read its log' }] : [...ofMembers, NO_MAP];
}

/** For a member of the first group that has not given its report. */
export function memberProblem(id: string, self: string, error: Error): Problem {
  const restart = 'restart it with shards (in kvs: --shards), while all other hosts are up';
  if (error instanceof MethodNotFoundError) return warningOf('conversion', `${id} still runs without shards`, restart);
  if (id === self) return ownAddressProblem(id, error.message);
  return errorOf('down', `${id} is down`, 'start it, or check the network', { detail: error.message });
}

/** For the host that serves the page: it runs, whatever a call to its address says. */
export function ownAddressProblem(id: string, failure: string): Problem {
  const advice = 'check its address, its certificate and its CA';
  return errorOf('ownAddress', `${id} runs, but cannot reach its own address`, advice, { detail: failure });
}

/** For drained hosts that run, and have replicas for which the planner finds no other host. */
function drainProblems(view: ServiceView, health: ServiceHealth): Problem[] {
  const { map } = view;
  const drained = health.hosts.filter(({ id, problem }) => problem === undefined && map.hosts[id]?.isLeaving === true);
  if (drained.length === 0 || isDirectoryDown(health)) return [];
  const planned = new Map(planAhead(map, conditionsOf(view), 0).map(({ group, hosts }) => [group, hosts]));
  return drained.flatMap(({ id }): Problem[] => {
    const staying = Object.entries(map.groups).flatMap(([group, { hosts, wanted }]) =>
      (planned.get(group) ?? wanted ?? hosts).includes(id) && view.isAvailable(group) ? group : [],
    );
    if (staying.length === 0) return [];
    const text = `${id} is drained, but no other host can take ${namesText(staying)}`;
    return [warningOf('drainBlocked', text, `add a host, or keep this one: "raftctl shards undrain ${id}"`)];
  });
}

function stallProblems(moves: readonly string[]): Problem[] {
  if (moves.length === 0) return [];
  const text = `no progress in ${namesText(moves)} for over ${MAX_MOVE_STALL / 1_000} seconds`;
  return [warningOf('moveStalled', text, 'read the log of the directory leader')];
}
