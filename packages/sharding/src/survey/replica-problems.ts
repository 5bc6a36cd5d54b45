// A host checks its replicas by the rules of a node without shards, and reports each kind of problem once.
import { diskProblems, localProblems, type Problem, withoutNote } from '@lolraft/raft-client/internal';
import type { NodeStatus } from '@lolraft/raft-core';
import { namesText } from './diagnose.js';
import type { ReplicaProblem } from './reports.js';
import type { ServiceView } from './service-view.js';

function add(found: ReplicaProblem[], problem: Problem, group?: string): void {
  const known = found.find(({ kind }) => kind === problem.kind);
  if (known === undefined) found.push({ ...withoutNote(problem), groups: group === undefined ? undefined : [group] });
  else if (group !== undefined) known.groups?.push(group);
}

/** Adds the problems of one replica to those of its host. */
export function collectProblems(found: ReplicaProblem[], host: string, status: NodeStatus): void {
  // A full disk is left out, because the host's report shows it, also without any replica.
  for (const problem of diskProblems(host, status)) if (problem.kind !== 'diskFull') add(found, problem);
  for (const problem of localProblems(host, status)) add(found, problem, status.group);
}

/** What a host has reported of its replicas. */
export function reportedProblems(view: ServiceView, host: string): Problem[] {
  const report = view.host(host);
  if (report === undefined) return [];
  return report.replicaProblems.flatMap(({ groups, ...problem }): Problem | [] => {
    if (groups === undefined) return problem;
    // A replica that moves loads a snapshot on its new host, and stops on its old one.
    const isPartOfMoves = problem.kind === 'loading' || problem.kind === 'stopped';
    const affected = groups.filter((group) => !isPartOfMoves || view.voters(group).includes(host));
    return affected.length === 0 ? [] : { ...problem, text: `${problem.text}, in ${namesText(affected)}` };
  });
}
