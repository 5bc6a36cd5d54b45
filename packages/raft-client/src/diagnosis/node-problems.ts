import type { NodeStatus, RaftError } from '@lolraft/raft-core';
import { DEFAULT_GROUP, hostOfReplica } from '@lolraft/raft-core/client/internal';
import { DAMAGED, withAdvice } from './advice.js';
import { refusalRemedy } from './certificates.js';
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
const DROP = 'drop it from the endpoints';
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
  if (failure !== undefined) {
    const remedy = isOutside(id, best) ? byHand(`it is not a member, so end its process, and ${DROP}`) : READ_WHY;
    return [errorOf('stopped', `${id} has stopped`, remedy, { note: withAdvice(failure) })];
  }
  const problems = [obstacleProblem(node, best, hasLeader) ?? [], snapshotProblem(id, status) ?? []].flat();
  if (divergence !== undefined) {
    const detail = divergence.message.replace(`node ${id}, group ${status.group}: `, '');
    problems.push({ ...divergenceProblem(id, detail), node: id, note: withAdvice(divergence.message) });
  }
  // An error explains why the node is behind.
  if (problems.some(({ severity }) => severity === 'error')) return problems;
  if (best.role === 'leader' && !follows(node, best)) {
    const problem = isOutside(id, best)
      ? warningOf(
          'notMember',
          `${id} is not a member`,
          status.clusterId === best.clusterId ? addRemedy(node, best) : byHand(DROP),
        )
      : warningOf('notFollowing', `${id} does not follow the leader`, byHand(CONNECTION_ADVICE));
    return [problem, ...problems];
  }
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
export function hostProblems(node: SurveyedNode, best: NodeStatus | undefined, hasLeader: boolean): Problem[] {
  const { id, status, error } = node;
  if (status === undefined) return [requestProblem(id, error) ?? absenceProblem(node, best, hasLeader)];
  const { disk, settings } = status;
  // Released builds send their problems only as settings.
  const notes =
    status.problems?.map(({ text }) => text) ??
    settings.filter(({ name }) => name === 'files' || name === 'notes').map(({ value }) => String(value));
  const problems = notes.map((note) => noteProblem(id, withAdvice(note)));
  // The pending writes of a stopped group never complete.
  if (disk === undefined || disk.state === 'ok' || (disk.state === 'slow' && status.failure !== undefined))
    return problems;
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
  if (failsHandshake(error))
    return errorOf('handshake', `the handshake with ${id} fails`, refusalRemedy(detail ?? '', undefined, id), {
      detail,
      note,
    });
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

/** False if the status has no members, as that of a node that waits to be added. */
function isOutside(id: string, { membership: { members } }: NodeStatus): boolean {
  return members.length > 0 && members.every((member) => hostOfReplica(member.id) !== hostOfReplica(id));
}

function addRemedy({ id, endpoint = 'ADDRESS' }: SurveyedNode, best: NodeStatus): Remedy {
  return byCommand(`raftctl add ${id === endpoint ? 'ID' : id} ${endpoint}${groupFlag(best)}`, `${DROP}, or run`);
}

function waitingNodeProblem(node: SurveyedNode, best: NodeStatus | undefined, hasLeader: boolean): Problem {
  const message = node.error?.message ?? '';
  const id = /([\w-]+) has no cluster yet/.exec(message)?.[1] ?? node.id;
  if (best === undefined) return waitingProblem(id, byCommand('raftctl init', 'only for a new cluster, run'), message);
  if (!isOutside(id, best)) return waitingProblem(id, renewalRemedy(id, hasLeader, groupFlag(best)), message);
  const { advice, command } = addRemedy({ ...node, id }, best);
  return waitingProblem(id, { advice: `it is not a member: ${advice}`, command }, message);
}

function absenceProblem(node: SurveyedNode, best: NodeStatus | undefined, hasLeader: boolean): Problem {
  const { id, endpoint, error } = node;
  if (isWaiting(error?.message)) return { ...waitingNodeProblem(node, best, hasLeader), note: 'it runs without data' };
  const detail = error && withAdvice(error);
  if (best !== undefined && isOutside(id, best)) {
    // An endpoint may be a tunnel to a member.
    const text = `${id} does not respond, and is not a member${id === endpoint ? "'s address" : ''}`;
    return errorOf('notMember', text, byHand(`${DROP}, or start it with an empty directory to add it`), {
      detail,
      note: detail,
    });
  }
  const start = 'start it. If it exits or runs already, read its log, and check the network';
  const remedy =
    best !== undefined && hasLeader
      ? byCommand(
          `raftctl replace ${id} --with ID --address ADDRESS${groupFlag(best)}`,
          `${start}. If its machine is lost, run`,
        )
      : byHand(start);
  return errorOf('down', `${id} is down`, remedy, { detail, note: detail });
}
