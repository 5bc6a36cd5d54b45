import type { NodeStatus, RaftError } from '@lolraft/raft-core';
import { DEFAULT_GROUP } from '@lolraft/raft-core/client/internal';
import { DAMAGED, withAdvice } from './advice.js';
import { failsHandshake, follows, isLoading, isRefusal, lacksGroup, lagOf, type SurveyedNode } from './members.js';
import {
  diskFullProblem,
  divergenceProblem,
  errorOf,
  diskHangs,
  diskHangsProblem,
  lagProblem,
  loadingProblem,
  MAX_LAG,
  noteProblem,
  type Problem,
  warningOf,
  isWaiting,
  renewalRemedy,
  waitingProblem,
} from './problem.js';
import { byCommand, byHand, type Remedy } from './remedy.js';

export const CONNECTION_ADVICE =
  'if this lasts, look for refused connections in the logs. With TLS, each node needs a certificate for its own id ' +
  '(docs/security.md). Otherwise check the network between the nodes';
const READ_WHY = byHand('read why in its log');

export function groupFlag({ group }: NodeStatus): string {
  return group === DEFAULT_GROUP ? '' : ` --group ${group}`;
}

/** A node that is refused runs on only if it refuses the others too. Either side may have the originals. */
export function oldCopyProblem({ id, endpoint, status }: SurveyedNode, best: NodeStatus): Problem {
  const cause = 'its data directory is an old copy';
  const ifStopped =
    best.role === 'leader'
      ? byCommand(`raftctl renew ${id}${groupFlag(best)}`, `${cause}: run`)
      : byHand(`${cause}: read ${DAMAGED}`);
  const remedy =
    status === undefined
      ? ifStopped
      : byHand(`another node considers its data directory an old copy: remove nothing, and read ${DAMAGED}`);
  const note = endpoint && withAdvice(status?.failure ?? remedy.advice);
  return errorOf('oldCopy', `${id} is refused by its peers`, remedy, { note });
}

/** The problems of a node in one group. */
export function replicaProblems(node: SurveyedNode, best: NodeStatus, hasLeader: boolean): Problem[] {
  const { id, status } = node;
  if (status === undefined) return [];
  const { failure, divergence, commitIndex, appliedIndex } = status;
  if (failure !== undefined) return [errorOf('stopped', `${id} has stopped`, READ_WHY, { note: withAdvice(failure) })];
  const problems = [obstacleProblem(node, best, hasLeader) ?? [], snapshotProblem(id, status) ?? []].flat();
  if (divergence !== undefined) {
    const detail = divergence.message.replace(`node ${id}, group ${status.group}: `, '');
    problems.push({ ...divergenceProblem(id, detail), node: id, note: withAdvice(divergence.message) });
  }
  // An error explains why the node is behind.
  if (problems.some(({ severity }) => severity === 'error')) return problems;
  if (best.role === 'leader' && !follows(node, best))
    return [warningOf('notFollowing', `${id} does not follow the leader`, byHand(CONNECTION_ADVICE)), ...problems];
  if (isLoading(status)) return [...problems, loadingProblem(id)];
  const lag = Math.max(lagOf(node, best) ?? 0, commitIndex - appliedIndex);
  return lag > MAX_LAG ? [...problems, lagProblem(id)] : problems;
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

function obstacleProblem({ id, obstacle }: SurveyedNode, best: NodeStatus, canRenew: boolean): Problem | undefined {
  if (obstacle === undefined || obstacle === 'oldCopy') return undefined;
  if (obstacle === 'otherDirectory')
    return errorOf(obstacle, `${id} has another data directory`, renewalRemedy(id, canRenew, groupFlag(best)));
  const texts = {
    otherNode: ['has another node at its address', 'check the id and the address with which each node was started'],
    otherCluster: [
      'belongs to another cluster',
      'compare the cluster name, --cluster-token and --members of the nodes. A data directory keeps those of its ' +
        'first start. If the node with the wrong ones has no data, correct them, and start it with an empty ' +
        `directory. If it has data, remove nothing, and read ${DAMAGED}`,
    ],
    disconnected: ['responds, but is connected to no member', CONNECTION_ADVICE],
  } as const;
  const [text, advice] = texts[obstacle];
  return errorOf(obstacle, `${id} ${text}`, byHand(advice));
}

/** The problems that a node's response shows by itself. Except for `noReplica`, all of its groups have the same. */
export function hostProblems(
  { id, status, error }: SurveyedNode,
  best: NodeStatus | undefined,
  hasLeader: boolean,
): Problem[] {
  if (status === undefined) return [requestProblem(id, error) ?? absenceProblem(id, error, best, hasLeader)];
  const { disk, settings } = status;
  // Released builds send their problems only as settings.
  const notes =
    status.problems?.map(({ text }) => text) ??
    settings.filter(({ name }) => name === 'files' || name === 'notes').map(({ value }) => String(value));
  const problems = notes.map((note) => noteProblem(id, withAdvice(note)));
  if (disk === undefined || disk.state === 'ok') return problems;
  const slow = diskHangs(status)
    ? diskHangsProblem(id)
    : warningOf('diskSlow', `the disk of ${id} is slow`, byHand('check what else uses its volume'));
  return [{ ...(disk.state === 'full' ? diskFullProblem(id) : slow), note: `the disk is ${disk.state}` }, ...problems];
}

/** Undefined if the node is down, or has no cluster. */
function requestProblem(id: string, error: RaftError | undefined): Problem | undefined {
  const detail = error && withAdvice(error);
  const note = error?.code === 'UNAUTHENTICATED' ? `${detail}: pass a token (--token-file)` : detail;
  if (lacksGroup(error))
    return errorOf('noReplica', `${id} runs no replica`, byHand('start it with this group among its groups'), { note });
  if (failsHandshake(error)) {
    const advice =
      'with TLS, check that both nodes trust the same CA, and that their certificates are signed by it, have not ' +
      'expired and name their hosts (docs/security.md). Also check that no other program or transport uses that ' +
      'address';
    return errorOf('handshake', `the handshake with ${id} fails`, byHand(advice), { detail, note });
  }
  if (error === undefined || isRefusal(error)) {
    const advice =
      error === undefined || error.code === 'OVERLOADED'
        ? 'if this lasts, read its log'
        : 'open its own page, or give the nodes certificates, by which they may read each other (docs/security.md)';
    const kind = error === undefined ? 'notSurveyed' : 'statusRefused';
    return { kind, severity: 'unknown', text: `${id} has not given its status`, ...byHand(advice), detail, note };
  }
  return undefined;
}

function absenceProblem(
  id: string,
  error: RaftError | undefined,
  best: NodeStatus | undefined,
  hasLeader: boolean,
): Problem {
  const isMember = best?.membership.members.some((member) => member.id === id) === true;
  const flags = best === undefined ? '' : groupFlag(best);
  if (isWaiting(error?.message)) {
    const ofNew: Remedy =
      best === undefined
        ? byCommand('raftctl init', 'only for a new cluster, run')
        : byCommand(`raftctl add ID ${id}${flags}`);
    return {
      ...waitingProblem(id, isMember ? renewalRemedy(id, hasLeader, flags) : ofNew),
      note: 'it runs without data',
    };
  }
  const start = 'start it. If it exits or runs already, read its log, and check the network';
  const remedy =
    isMember && hasLeader
      ? byCommand(`raftctl replace ${id} --with ID --address ADDRESS${flags}`, `${start}. If its machine is lost, run`)
      : byHand(start);
  const detail = error && withAdvice(error);
  return errorOf('down', `${id} is down`, remedy, { detail, note: detail });
}
