import {
  diagnose,
  failsStatus,
  isRefusal,
  phaseOf,
  lastMigrationText,
  type NodeResponse,
  type Problem,
  readinessText,
  statusesOf,
  type Survey,
  withAdvice,
  waitingNodeId,
} from '@lolraft/raft-client/internal';
import type { MembershipStatus, NodeStatus } from '@lolraft/raft-core';
import { printable } from '@lolraft/raft-core/internal';
import { memberRole, membershipLines } from './membership-text.js';
import { peerLines } from './peer-table.js';
import { table } from '../table.js';

const HEADER = [
  ...['NODE', 'ADDRESS', 'MEMBER', 'STORE', 'ROLE', 'TERM', 'LEADER'],
  ...['COMMIT', 'APPLIED', 'LAST', 'SNAPSHOT'],
];
/** The optional columns. Each is shown if a node reports a value for it. */
const DEPLOY_COLUMNS = [
  ['READY', readinessText],
  ['MIGRATION', lastMigrationText],
  ['APP VERSION', appVersionText],
] as const;
/** How many digits of a store's id are shown: enough to tell two stores apart. */
const STORE_DIGITS = 8;

/** Formats one row per node, then the membership, then the leader's replication progress. */
export function statusTable({ answers, best }: Survey): string {
  const membership = best?.membership;
  const { problems } = diagnose(answers);
  const statuses = statusesOf(answers);
  const columns = DEPLOY_COLUMNS.filter(([, textOf]) => statuses.some((status) => textOf(status) !== undefined));
  const rows = answers.map((each) => [
    ...row(each, membership),
    ...columns.map(([, textOf]) => ('status' in each ? (textOf(each.status) ?? '-') : '')),
    notesAt(each.endpoint, problems).join('; '),
  ]);
  return [
    table([[...HEADER, ...columns.map(([title]) => title), 'NOTE'], ...rows]),
    ...notesAt(undefined, problems).map(printable),
    ...(membership === undefined ? [] : membershipLines(membership)),
    ...(best === undefined ? [] : peerLines(best)),
  ].join('\n');
}

function appVersionText({ appVersion = 0, statedAppVersion = 0 }: NodeStatus): string | undefined {
  return appVersion === 0 && statedAppVersion === 0 ? undefined : `${appVersion}, states ${statedAppVersion}`;
}

function notesAt(endpoint: string | undefined, problems: readonly Problem[]): string[] {
  const own = problems.filter((problem) => problem.endpoint === endpoint);
  // An old copy explains the other problems, such as why the node is down.
  const oldCopy = own.filter(({ kind }) => kind === 'oldCopy');
  return [...new Set((oldCopy.length > 0 ? oldCopy : own).flatMap(({ note }) => note ?? []))];
}

function row(response: NodeResponse, membership: MembershipStatus | undefined): string[] {
  if ('error' in response) {
    const member = membership?.members.find(({ id }) => id === response.id);
    const known = [
      response.id ?? waitingNodeId(response.error) ?? '?',
      response.endpoint,
      member?.role ?? '',
      member?.store?.slice(0, STORE_DIGITS) ?? '',
    ];
    const absence = phaseOf(response);
    return [...known, isRefusal(response.error) ? 'refused' : absence, '', '', '', '', '', ''];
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
  ];
}

/** A node's response as JSON: `{ endpoint, status }`, or `{ endpoint, id?, error: { code, message } }`. */
export function responseToJson(response: NodeResponse): object {
  if ('status' in response) return { endpoint: response.endpoint, status: response.status };
  const { endpoint, id, error } = response;
  return { endpoint, id, error: { code: error.code, message: withAdvice(error) } };
}

/** Whether every member follows the leader, no intended voter is a learner, and a write can commit. */
export function isHealthy(responses: readonly NodeResponse[]): boolean {
  return !diagnose(responses).problems.some(failsStatus);
}
