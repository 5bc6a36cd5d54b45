// A host judges its replicas by the rules of a node without shards, and reports each kind of problem once.
import {
  diskHangsProblem,
  diskProblems,
  divergenceProblem,
  loadingProblem,
  localProblems,
  type Problem,
  withoutNote,
} from '@lolraft/raft-client/internal';
import type { NodeStatus } from '@lolraft/raft-core';
import { namesText } from './diagnose.js';
import type { HostReport, ReplicaProblem } from './reports.js';
import type { ServiceView } from './service-view.js';

function add(found: ReplicaProblem[], problem: Problem, group?: string): void {
  const known = found.find(({ kind }) => kind === problem.kind);
  if (known === undefined) found.push({ ...withoutNote(problem), groups: group === undefined ? undefined : [group] });
  else if (group !== undefined) known.groups?.push(group);
}

/** Adds the problems of one replica to those of its host. */
export function collectProblems(found: ReplicaProblem[], host: string, status: NodeStatus): void {
  // The report of the host has a full disk, also without any replica.
  for (const problem of diskProblems(host, status)) if (problem.kind !== 'diskFull') add(found, problem);
  for (const problem of localProblems(host, status)) add(found, problem, status.group);
}

/** A host with a build before 0.3 reports only some problems, as fields. */
function releasedProblems({ id, replicas }: HostReport): ReplicaProblem[] {
  const found: ReplicaProblem[] = [];
  for (const { group, failure, diskHangs, divergence, isLoading } of replicas) {
    if (divergence !== undefined) add(found, divergenceProblem(id, divergence), group);
    if (failure !== undefined) continue;
    if (diskHangs === true) add(found, diskHangsProblem(id));
    if (isLoading === true) add(found, loadingProblem(id), group);
  }
  return found;
}

/** What a host has reported of its replicas. */
export function reportedProblems(view: ServiceView, host: string): Problem[] {
  const report = view.host(host);
  if (report === undefined) return [];
  return (report.replicaProblems ?? releasedProblems(report)).flatMap(({ groups, ...problem }): Problem | [] => {
    if (groups === undefined) return problem;
    // A replica that moves loads a snapshot on its new host, and stops on its old one.
    const isPartOfMoves = problem.kind === 'loading' || problem.kind === 'stopped';
    const affected = groups.filter((group) => !isPartOfMoves || view.voters(group).includes(host));
    return affected.length === 0 ? [] : { ...problem, text: `${problem.text}, in ${namesText(affected)}` };
  });
}
