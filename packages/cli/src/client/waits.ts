import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MemberStatus, NodeStatus } from '@lolraft/raft-core';
import { type Survey, survey } from '@lolraft/raft-client/internal';

const FIRST_REPORT_MS = 1_000;
const REPORT_INTERVAL_MS = 2_000;

/** A client whose status requests can be aborted. */
export interface WaitingClient {
  status(endpoint: string, options: { readonly timeout: number; readonly signal: AbortSignal }): Promise<NodeStatus>;
}

/**
 * Runs a command and, after one second, reports why it is waiting: no node responds, a token is missing, or there is
 * no leader. Reports nothing for a healthy cluster, and never the same reason twice in a row.
 */
export async function withWaitReports<T>(
  client: WaitingClient,
  endpoints: readonly string[],
  report: (line: string) => void,
  run: () => Promise<T>,
): Promise<T> {
  const done = new AbortController();
  // Each node's request adds a listener.
  setMaxListeners(0, done.signal);
  const reporting = reportUntilAborted(client, endpoints, report, done.signal);
  try {
    return await run();
  } finally {
    done.abort();
    await reporting;
  }
}

async function reportUntilAborted(
  client: WaitingClient,
  endpoints: readonly string[],
  report: (line: string) => void,
  signal: AbortSignal,
): Promise<void> {
  const abortableClient = {
    status: (endpoint: string, options: { readonly timeout: number }) =>
      client.status(endpoint, { ...options, signal }),
  };
  let lastReason: string | undefined;
  for (let pause = FIRST_REPORT_MS; ; pause = REPORT_INTERVAL_MS) {
    // The sleep is aborted when the command ends, which the next line detects.
    await sleep(pause, undefined, { signal }).catch(() => undefined);
    if (signal.aborted) return;
    const reason = waitingFor(await survey(abortableClient, endpoints));
    // This check is a function call, because TypeScript assumes that `aborted` cannot change during the await.
    if (isAborted(signal)) return;
    if (reason !== undefined && reason !== lastReason) report(`waits: ${reason}`);
    lastReason = reason;
  }
}

function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}

/** Explains why a cluster does not respond. Undefined if there is a leader, or no reason is known. */
export function waitingFor({ answers, best }: Survey): string | undefined {
  const errors = answers.flatMap((response) => ('error' in response ? [response] : []));
  const unauthenticated = errors.find(({ error }) => error.code === 'UNAUTHENTICATED');
  if (best === undefined && unauthenticated !== undefined)
    return `${unauthenticated.endpoint} requires authentication: a token is needed (--token-file)`;
  // With shards, a host may lack the group, and still forward the command to the right hosts.
  const lacksGroup = errors.some(({ error }) => error.code === 'GROUP_NOT_FOUND' || error.code === 'GROUP_REMOVED');
  if (best === undefined && lacksGroup) return undefined;
  if (best === undefined)
    return `no node responds: ${errors.map(({ endpoint, error }) => describeError(endpoint, error)).join('; ')}`;
  const running = answers.flatMap((response) =>
    'status' in response && response.status.failure === undefined ? [response.status] : [],
  );
  if (running.some(({ role }) => role === 'leader')) return undefined;
  // Through a tunnel, the command may reach only a follower.
  if (running.some(({ leader, peers }) => peers.some(({ id, connected }) => id === leader && connected)))
    return undefined;
  const voters = best.membership.members.filter(({ role }) => role !== 'learner');
  if (voters.length === 0) return 'no node that responds is a member of a cluster yet';
  // A node with another data directory than the one that the cluster knows has no vote.
  const lost = running.filter(
    ({ id, storeId }) => (voters.find((voter) => voter.id === id)?.store ?? storeId) !== storeId,
  );
  const available = new Set(running.filter((status) => !lost.includes(status)).map(({ id }) => id));
  const missing = voters.filter(({ id }) => !available.has(id));
  const lacksMajority = (['incoming', 'outgoing'] as const).some((other) => {
    const half = voters.filter(({ role }) => role !== other);
    return half.filter(({ id }) => available.has(id)).length <= half.length / 2;
  });
  if (!lacksMajority) return 'no node leads yet; a majority is reachable, and will elect one';
  const reason =
    `there is no majority: of ${voters.length} voters, ` +
    `${missing.map(nameOf).join(' and ')} ${missing.length === 1 ? 'is' : 'are'} missing`;
  if (lost.length === 0) return reason;
  return (
    `${reason}. The data directory of ${lost.map(({ id }) => id).join(' and ')} is lost: ` +
    'see docs/runbooks/damaged-directory.md'
  );
}

function nameOf({ id, address }: MemberStatus): string {
  return address === '' ? id : `${id} (${address})`;
}

function describeError(endpoint: string, { message }: Error): string {
  return message.includes(endpoint) ? message : `${endpoint}: ${message}`;
}
