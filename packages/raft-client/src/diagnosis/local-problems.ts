// The rules for what the status of one replica shows by itself. They hold with and without shards.
import type { NodeStatus } from '@lolraft/raft-core';
import { DAMAGED, withAdvice } from './advice.js';
import { isDelay } from './checks.js';
import { isLoading } from './members.js';
import { errorOf, type Problem, warningOf } from './problem.js';
import { byHand } from './remedy.js';

/** Milliseconds that a write is pending before a slow disk counts as hanging. */
export const MAX_DISK_WAIT = 2_000;
const READ_WHY = byHand('read why in its log');

/** The problems of one replica, apart from those of its disk. */
export function localProblems(id: string, status: NodeStatus): Problem[] {
  const { failure, divergence, group } = status;
  if (failure !== undefined) return [errorOf('stopped', `${id} has stopped`, READ_WHY, { note: withAdvice(failure) })];
  const problems = [snapshotProblem(id, status) ?? []].flat();
  if (divergence !== undefined) {
    const detail = divergence.message.replace(`node ${status.id}, group ${group}: `, '');
    problems.push({ ...divergenceProblem(id, detail), note: withAdvice(divergence.message) });
  }
  // An error explains why the replica loads a snapshot.
  if (isLoading(status) && problems.every(({ severity }) => severity !== 'error')) problems.push(loadingProblem(id));
  return problems;
}

/** The problems of a node's disk. All replicas of a host have the same. */
export function diskProblems(id: string, status: NodeStatus): Problem[] {
  const { disk, failure } = status;
  // The pending writes of a stopped group never complete.
  if (disk === undefined || disk.state === 'ok' || (disk.state === 'slow' && failure !== undefined)) return [];
  if (disk.state === 'slow' && waitsForProcess(status)) return [];
  const slow = diskHangs(status)
    ? diskHangsProblem(id)
    : warningOf('diskSlow', `the disk of ${id} is slow`, byHand('check what else uses its volume'));
  return [{ ...(disk.state === 'full' ? diskFullProblem(id) : slow), note: `the disk is ${disk.state}` }];
}

/** Whether a failed check explains the pending write, so that the disk is not to blame. */
function waitsForProcess(status: NodeStatus): boolean {
  return (status.problems ?? []).some((check) => isDelay(check) && (check.severity === 'error' || !diskHangs(status)));
}

export function diskFullProblem(node: string): Problem {
  const advice = byHand('free space on its volume, or enlarge the volume. The node then continues by itself');
  return errorOf('diskFull', `the disk of ${node} is full`, advice, { impairs: node });
}

function diskHangs({ disk }: NodeStatus): boolean {
  return disk?.state === 'slow' && disk.oldest >= MAX_DISK_WAIT;
}

function diskHangsProblem(node: string): Problem {
  const advice = byHand('check its volume, and what else uses it');
  return errorOf('diskHangs', `the disk of ${node} hangs`, advice, { impairs: node });
}

export function loadingProblem(node: string): Problem {
  return errorOf('loading', `${node} is loading a snapshot`, byHand('wait until it has caught up'), {
    impairs: node,
  });
}

export function divergenceProblem(node: string, detail: string): Problem {
  const advice = byHand('read docs/comparison.md, which says how to find the cause and choose the state to keep');
  return errorOf('diverged', `replicas differ on ${node}`, advice, { detail: withAdvice(detail), impairs: node });
}

function snapshotProblem(id: string, { role, snapshot }: NodeStatus): Problem | undefined {
  const failure = snapshot.failure && withAdvice(snapshot.failure);
  const waiting = `${role === 'leader' ? 'a follower' : 'it'} waits for a snapshot: ${failure ?? ''}`;
  const more = { note: snapshot.blocksReplica === true ? waiting : failure };
  const text = `${id} has a failed snapshot`;
  if (snapshot.activity === 'unreadable')
    return errorOf('snapshotUnreadable', `${id} cannot read its snapshot`, byHand(`read ${DAMAGED}`), {
      ...more,
      impairs: id,
    });
  if (snapshot.blocksReplica === true)
    return errorOf(
      'snapshotBlocks',
      `${text}, so a replica cannot catch up`,
      READ_WHY,
      role === 'leader' ? more : { ...more, impairs: id },
    );
  return failure === undefined ? undefined : warningOf('snapshotFailed', text, READ_WHY, more);
}
