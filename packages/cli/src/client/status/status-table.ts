import type { NodeId, NodeStatus } from '@lolraft/raft-core';
import {
  clustersOf,
  findOriginal,
  type NodeResponse,
  oldCopies,
  oldCopyNote,
  REFUSED_BUT_RUNNING,
  SECOND_HISTORY_ADVICE,
  secondHistoryText,
  serverNotes,
  type Survey,
} from '@lolraft/raft-core/internal';
import { memberRole, membershipLines } from './membership-text.js';
import { peerLines } from './peer-table.js';
import { table } from '../table.js';

const HEADER = [
  ...['NODE', 'ADDRESS', 'MEMBER', 'STORE', 'ROLE', 'TERM', 'LEADER'],
  ...['COMMIT', 'APPLIED', 'LAST', 'SNAPSHOT', 'NOTE'],
];
/** Enough of a store's id to tell two apart. */
const STORE_DIGITS = 8;

/** Formats one row per node, then the membership, then the leader's replication progress. */
export function statusTable({ answers, best }: Survey): string {
  const membership = best?.membership;
  const refused = oldCopies(answers);
  const rows = table([HEADER, ...answers.map((response) => row(response, best, refused))]);
  const lines = membership === undefined ? [] : membershipLines(membership);
  const clusters = clustersOf(answers);
  const named = [...clusters].map(([cluster, ids]) => `${ids.join(', ')} to ${cluster}`);
  const warning = clusters.size > 1 ? [`the nodes belong to different clusters: ${named.join('; ')}`] : [];
  const original = findOriginal(answers);
  if (original !== undefined) warning.push(`${secondHistoryText(original)}: ${SECOND_HISTORY_ADVICE}`);
  return [rows, ...warning, ...lines, ...appVersionLines(answers), ...(best === undefined ? [] : peerLines(best))].join(
    '\n',
  );
}

/** Which versions of a declared app the code must have. A node that does not respond may need more. */
function appVersionLines(responses: readonly NodeResponse[]): string[] {
  const versions = responses.flatMap((each) => ('status' in each && each.status.appVersions) || []);
  if (versions.length === 0) return [];
  const inForce = Math.max(...versions.map((each) => each.inForce));
  const oldest = Math.min(...versions.map((each) => each.oldestNeeded));
  let needed = `the code must keep the versions from ${oldest} on`;
  if (versions.length < responses.length) needed = 'drop no version, because some nodes run other code or are down';
  else if (oldest < inForce) needed += ', until "raftctl compact"';
  return [`version ${inForce} of the app is in force in this group: ${needed}`];
}

function row(response: NodeResponse, best: NodeStatus | undefined, refused: ReadonlySet<NodeId>): string[] {
  const membership = best?.membership;
  if ('error' in response) {
    const member = membership?.members.find(({ id }) => id === response.id);
    const known = [
      response.id ?? '?',
      response.endpoint,
      member?.role ?? '',
      member?.store?.slice(0, STORE_DIGITS) ?? '',
    ];
    const { code, message } = response.error;
    const isRefused = code === 'UNAUTHENTICATED' || code === 'PERMISSION_DENIED';
    const isOldCopy = response.id !== undefined && refused.has(response.id);
    const note = isOldCopy
      ? oldCopyNote(response.id, best)
      : code === 'UNAUTHENTICATED'
        ? `${message}: pass a token (--token-file)`
        : message;
    return [...known, isRefused ? 'refused' : 'unreachable', '', '', '', '', '', '', note];
  }
  const { id, storeId, role, term, leader, commitIndex, appliedIndex, lastIndex, snapshotIndex, snapshot, failure } =
    response.status;
  const { divergence } = response.status;
  return [
    id,
    response.endpoint,
    memberRole(membership, id),
    storeId.slice(0, STORE_DIGITS),
    failure === undefined ? (divergence?.repairing === true ? `${role}, not serving` : role) : 'stopped',
    String(term),
    leader ?? '-',
    String(commitIndex),
    String(appliedIndex),
    String(lastIndex),
    snapshot.activity === 'idle' ? String(snapshotIndex) : `${snapshotIndex}, ${snapshot.activity}`,
    failure ??
      (refused.has(id) ? REFUSED_BUT_RUNNING : undefined) ??
      divergence?.message ??
      [diskNote(response.status), snapshotNote(response.status), ...serverNotes(response.status)]
        .filter(Boolean)
        .join('; '),
  ];
}

function snapshotNote({ role, snapshot: { failure = '', blocksReplica } }: NodeStatus): string {
  return blocksReplica === true
    ? `${role === 'leader' ? 'a follower' : 'it'} waits for a snapshot: ${failure}`
    : failure;
}

function diskNote({ disk }: NodeStatus): string {
  return disk === undefined || disk.state === 'ok' ? '' : `the disk is ${disk.state}`;
}

/** The JSON form: `{ endpoint, status }`, or `{ endpoint, id?, error: { code, message } }`. */
export function responseToJson(response: NodeResponse): object {
  if ('status' in response) return response;
  const { endpoint, id, error } = response;
  return { endpoint, id, error: { code: error.code, message: error.message } };
}

function hasUsableState({ failure, divergence, snapshot }: NodeStatus): boolean {
  return (failure ?? divergence) === undefined && snapshot.activity !== 'unreadable' && snapshot.blocksReplica !== true;
}

/** Whether there is a leader, and every node responds, runs in the same cluster, is accepted and has its state. */
export function isHealthy(responses: readonly NodeResponse[]): boolean {
  return (
    clustersOf(responses).size === 1 &&
    oldCopies(responses).size === 0 &&
    responses.every((response) => 'status' in response && hasUsableState(response.status)) &&
    responses.some((response) => 'status' in response && response.status.role === 'leader')
  );
}
