import { type ProblemText, withoutNote } from '@lolraft/raft-client/internal';
import { unconvertedProblem } from '../host/conversion.js';
import { conditionsOf } from '../planner/conditions.js';
import { planAhead } from '../planner/plan.js';
import { diagnoseShards, downHosts, isDirectoryDown, namesText } from '../survey/diagnose.js';
import type { ServiceHealth } from '../survey/health.js';
import type { ServiceView } from '../survey/service-view.js';
import { MAX_LOAD_STALL, MAX_MOVE_STALL, type Stalled } from './stalled-transfers.js';

const MAYBE_PARTITIONED = 'this host may be the one that is cut off: check the others before you recover anything';

/** The problems of `raftctl shards ls`, without keys, and those that need the planner or earlier surveys. */
export function statusProblems(view: ServiceView, health: ServiceHealth, stalled: Stalled): ProblemText[] {
  const detail = downHosts(health).length > 0 ? MAYBE_PARTITIONED : undefined;
  const unconverted = unconvertedProblem(view.map, view.leader(view.map.first)?.leadership?.membership);
  return [
    ...diagnoseShards(health).map((each) => withoutNote(each.kind === 'noMajority' ? { ...each, detail } : each)),
    ...drainProblems(view, health),
    ...stallProblems(stalled.moves),
    ...stalled.loads.map(loadProblem),
    ...(unconverted === undefined ? [] : [{ severity: 'warning', text: unconverted } as const]),
  ];
}

/** For the host that serves the page: it runs, whatever a call to its address says. */
export function ownAddressProblem(id: string, failure: string): ProblemText {
  const advice = 'check its address, its certificate and its CA';
  return { severity: 'error', text: `${id} runs, but cannot reach its own address`, detail: failure, advice };
}

/** For drained hosts that run, and have replicas for which the planner finds no other host. */
function drainProblems(view: ServiceView, health: ServiceHealth): ProblemText[] {
  const { map } = view;
  const drained = health.hosts.filter(({ id, problem }) => problem === undefined && map.hosts[id]?.isLeaving === true);
  if (drained.length === 0 || isDirectoryDown(health)) return [];
  const planned = new Map(planAhead(map, conditionsOf(view), 0).map(({ group, hosts }) => [group, hosts]));
  return drained.flatMap(({ id }): ProblemText[] => {
    const staying = Object.entries(map.groups).flatMap(([group, { hosts, wanted }]) =>
      (planned.get(group) ?? wanted ?? hosts).includes(id) && view.isAvailable(group) ? group : [],
    );
    if (staying.length === 0) return [];
    const text = `${id} is drained, but no other host can take ${namesText(staying)}`;
    return [{ severity: 'warning', text, advice: `add a host, or keep this one: "raftctl shards undrain ${id}"` }];
  });
}

function stallProblems(moves: readonly string[]): ProblemText[] {
  if (moves.length === 0) return [];
  const text = `no progress in ${namesText(moves)} for over ${MAX_MOVE_STALL / 1_000} seconds`;
  return [{ severity: 'warning', text, advice: 'read the log of the directory leader' }];
}

function loadProblem({ host, groups }: Stalled['loads'][number]): ProblemText {
  return {
    severity: 'warning',
    text: `${host} does not finish loading a snapshot`,
    detail: `no progress in ${namesText(groups)} for over ${MAX_LOAD_STALL / 1_000} seconds`,
    advice: 'read its log. Check whether its app or its disk hangs',
  };
}
