import type { NodeStatus, RaftError } from '@lolraft/raft-core';
import { DEFAULT_GROUP, hostOfReplica } from '@lolraft/raft-core/client/internal';
import { DAMAGED, withAdvice } from './advice.js';
import { refusalRemedy } from './certificates.js';
import { failsHandshake, follows, isRefusal, lacksGroup, lagOf, type SurveyedNode } from './members.js';
import { errorOf, lagProblem, MAX_LAG, type Problem, renewalRemedy } from './problem.js';
import { byCommand, byHand, type Remedy } from './remedy.js';
import { checkProblem } from './checks.js';
import { diskProblems, loadingProblem, localProblems } from './local-problems.js';
import { phaseOf } from './phase.js';
import { startingProblem, waitingErrorProblem, waitingNodeId } from './waiting.js';

export const CONNECTION_ADVICE =
  'if this lasts, look for refused connections in the logs. With TLS, each node needs a certificate for its own id ' +
  '(docs/security.md). Otherwise check the network between the nodes';
const NO_REPLICA =
  'look for a failed start in its log. Otherwise start it with this group among its groups, or call joinGroup there';
const NAME_IT = 'if it runs, name its address in the endpoints. Otherwise start it';
const DROP = 'drop it from the endpoints';

export function groupFlag({ group }: NodeStatus): string {
  return group === DEFAULT_GROUP ? '' : ` --group ${group}`;
}

/**
 * The problem of a node whose peers refuse it as an old copy. It runs on only if it refuses the others too, and either
 * side may have the originals.
 */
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
  const { failure, commitIndex, appliedIndex } = status;
  const local = localProblems(id, status);
  if (failure !== undefined) {
    const ifOutside = byHand(
      best.group === DEFAULT_GROUP
        ? `it is not a member, so end its process, and ${DROP}`
        : 'it is not a member of this group. Keep it running for its other groups, and call removeGroup there',
    );
    return isOutside(id, best) ? local.map((problem) => ({ ...problem, ...ifOutside })) : local;
  }
  const problems = [obstacleProblem(node, best, hasLeader) ?? [], local].flat();
  // An error explains why the node is behind.
  if (problems.some(({ severity }) => severity === 'error')) return problems;
  if (best.role === 'leader' && !follows(node, best)) {
    const problem = isOutside(id, best)
      ? errorOf(
          'notMember',
          `${id} is not a member`,
          status.clusterId === best.clusterId ? addRemedy(node, best) : byHand(DROP),
        )
      : errorOf('notFollowing', `${id} does not follow the leader`, byHand(CONNECTION_ADVICE));
    return [problem, ...problems];
  }
  const lag = Math.max(lagOf(node, best) ?? 0, commitIndex - appliedIndex);
  return lag > MAX_LAG ? [...problems, lagProblem(id)] : problems;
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
  return [...diskProblems(id, status), ...(status.problems ?? []).map((check) => checkProblem(id, check))];
}

/** The problem of a failed status request. Undefined if the node is down, or has no cluster. */
function requestProblem(id: string, error: RaftError | undefined): Problem | undefined {
  const detail = error && withAdvice(error);
  const note = error?.code === 'UNAUTHENTICATED' ? `${detail}: pass a token (--token-file)` : detail;
  if (lacksGroup(error)) return errorOf('noReplica', `${id} runs no replica`, byHand(NO_REPLICA), { note });
  if (error !== undefined && failsHandshake(error))
    return errorOf('handshake', `the handshake with ${id} fails`, refusalRemedy(error, undefined, id), {
      detail,
      note,
    });
  if (error === undefined || isRefusal(error)) {
    const advice =
      error === undefined || error.code === 'OVERLOADED'
        ? 'if this lasts, read its log'
        : 'open its own page, or let the nodes read each other, by certificates or a credential (docs/security.md)';
    const kind = error === undefined ? 'notSurveyed' : 'statusRefused';
    return { kind, severity: 'unknown', text: `${id} has not given its status`, ...byHand(advice), detail, note };
  }
  return undefined;
}

/** Whether a node is no member. False if the status has no members, as that of a node that waits to be added. */
function isOutside(id: string, { membership: { members } }: NodeStatus): boolean {
  return members.length > 0 && members.every((member) => hostOfReplica(member.id) !== hostOfReplica(id));
}

function addRemedy({ id, endpoint = 'ADDRESS' }: SurveyedNode, best: NodeStatus): Remedy {
  const before = best.group === DEFAULT_GROUP ? `${DROP}, or run` : 'call joinGroup or leaveGroup there, or run';
  return byCommand(`raftctl add ${id === endpoint ? 'ID' : id} ${endpoint}${groupFlag(best)}`, before);
}

/** Whether the cluster is in its first term at most, and the member has acknowledged no entry: it has lost none. */
function mayBeLate({ peer }: SurveyedNode, { term }: NodeStatus): boolean {
  return term === 0 || (term === 1 && peer?.replication?.matchIndex === 0);
}

function waitingRemedy(node: SurveyedNode, best: NodeStatus | undefined, hasLeader: boolean): Remedy {
  if (best === undefined)
    return byCommand(
      'raftctl init',
      `if it has lost its data, read its log and ${DAMAGED}, or backup-and-restore.md if all have. ` +
        'Only for a new cluster, run',
    );
  if (!isOutside(node.id, best)) {
    const renewal = renewalRemedy(node.id, hasLeader, groupFlag(best));
    if (!mayBeLate(node, best)) return renewal;
    // A waiting node joins no member that itself still waits for the automatic bootstrap.
    if (best.term === 0 && best.membership.members.every(({ store }) => store === undefined))
      return byHand(
        'read its log, because the others wait for it to bootstrap automatically. For a new cluster, give all ' +
          'members the same options bootstrap and restore, and start each one that you correct with a new directory',
      );
    return { ...renewal, advice: `wait: it joins a new cluster within seconds. If this lasts, ${renewal.advice}` };
  }
  const { advice, command } = addRemedy(node, best);
  return { advice: `it is not a member: ${advice}`, command };
}

function absenceProblem(node: SurveyedNode, best: NodeStatus | undefined, hasLeader: boolean): Problem {
  const { id, endpoint, error } = node;
  const phase = phaseOf(node);
  if (phase === 'starting') return { ...startingProblem(id), detail: error?.message, note: 'it is starting' };
  if (phase === 'loading') return { ...loadingProblem(id), note: 'it is loading a snapshot' };
  if (phase === 'waiting') {
    const subject = waitingNodeId(error) ?? id;
    const remedy = waitingRemedy({ ...node, id: subject }, best, hasLeader);
    return { ...waitingErrorProblem(subject, remedy, error), subject, note: 'it runs without data' };
  }
  const detail = error && withAdvice(error);
  if (endpoint === '')
    return errorOf('down', `${id} is not reached`, byHand(NAME_IT), { detail, note: 'its address is unknown' });
  const start = 'start it. If it exits or runs already, read its log, and check the network';
  // The endpoint may belong to a member whose address is unknown.
  if (id === endpoint && best?.membership.members.some(({ address }) => address === '') === true)
    return errorOf('down', `${id} does not respond`, byHand(start), { detail, note: detail });
  if (best !== undefined && isOutside(id, best)) {
    // An endpoint may be a tunnel to a member.
    const text = `${id} does not respond, and is not a member${id === endpoint ? "'s address" : ''}`;
    // The directory of a host with several groups has the data of the others.
    const join =
      best.group === DEFAULT_GROUP ? 'start it with an empty directory' : 'start it, and call joinGroup or addReplica';
    return errorOf('notMember', text, byHand(`${DROP}, or ${join} to add it`), { detail, note: detail });
  }
  const remedy =
    best !== undefined && hasLeader
      ? byCommand(
          `raftctl replace ${id} --with ID --address ADDRESS${groupFlag(best)}`,
          `${start}. If its machine is lost, run`,
        )
      : byHand(start);
  return errorOf('down', `${id} is down`, remedy, { detail, note: detail });
}
