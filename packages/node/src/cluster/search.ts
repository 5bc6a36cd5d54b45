// The search for an existing cluster.
import {
  AbortedError,
  type ClientTransport,
  nodeId,
  RaftError,
  type RaftHost,
  systemClock,
  UnavailableError,
} from '@lolraft/raft-core';
import { errorMessage, onAbort } from '@lolraft/raft-core/internal';
import type { Log } from '../log/log.js';
import { fetchPeer, type Peer } from '@lolraft/raft-client/client/internal';
import { SURVEY_TIMEOUT_MS, waitFor } from '@lolraft/raft-core/client/internal';

/** Milliseconds between two searches for members that have moved. */
const POLL_INTERVAL = 1_000;
const RETRY_DELAY = 250;
/** Milliseconds between warnings that no member responds. */
const WARNING_INTERVAL = 5_000;

export interface SearchOptions {
  readonly addresses: readonly string[];
  /** A group that the members run. */
  readonly group: string;
  readonly clients: ClientTransport;
  readonly credential?: string | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Starts a probe of each address. All end after `timeout` milliseconds, or once `use` has its result. */
async function withProbes<T>(
  { addresses, group, clients, credential, signal }: SearchOptions,
  timeout: number,
  use: (probes: Promise<Peer>[]) => Promise<T>,
): Promise<T> {
  const ends = addresses.map(() => new AbortController());
  const abort = (): void => ends.forEach((end) => end.abort());
  const timer = setTimeout(abort, timeout);
  const stopListening = onAbort(signal, abort);
  const probe = async (address: string, i: number): Promise<Peer> => {
    const call = { signal: (ends[i] as AbortController).signal, ...(credential !== undefined && { credential }) };
    try {
      const connection = await clients.connect(address, call);
      return await fetchPeer(connection, address, group, call).finally(() => connection.close());
    } catch (error) {
      if (!(error instanceof RaftError || call.signal.aborted)) throw error;
      const reason = call.signal.aborted ? 'no response' : errorMessage(error);
      throw new UnavailableError(reason.includes(address) ? reason : `${address}: ${reason}`, 'not_applied', error);
    }
  };
  try {
    return await use(addresses.map(probe));
  } finally {
    clearTimeout(timer);
    stopListening();
    abort();
  }
}

/** @throws any error that is not a failed probe. */
function reasonOf(error: unknown): string {
  if (error instanceof UnavailableError) return error.message;
  throw error;
}

/** The nodes that respond now. At a first start, it is normal that some do not. */
export async function probePeers(options: SearchOptions): Promise<Peer[]> {
  const all = await withProbes(options, SURVEY_TIMEOUT_MS, (probes) =>
    Promise.all(probes.map((each) => each.catch(reasonOf))),
  );
  return all.filter((each) => typeof each !== 'string');
}

/**
 * Polls all addresses, and returns the first response.
 * @throws {UnavailableError} if none comes within `timeout` milliseconds.
 * @throws {AbortedError} once `signal` fires.
 */
export async function findCluster(options: SearchOptions, timeout: number, log: Log): Promise<Peer> {
  const { addresses, signal } = options;
  const clock = systemClock();
  const end = clock.now() + timeout;
  log.info({ members: addresses }, 'looking up the cluster to join');
  for (let loggedAt = clock.now(); ; ) {
    const left = end - clock.now();
    // Later attempts get longer, so that a slow dial succeeds in the end.
    const limit = Math.min(left, Math.max(SURVEY_TIMEOUT_MS, (timeout - left) / 2));
    try {
      return await withProbes(options, limit, (probes) => Promise.any(probes));
    } catch (error) {
      const details = (error as AggregateError).errors.map(reasonOf).join('; ');
      if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
      if (clock.now() + RETRY_DELAY >= end)
        throw new UnavailableError(`no member to join responded in ${timeout} ms: ${details}`, 'not_applied', error);
      if (clock.now() - loggedAt >= WARNING_INTERVAL) {
        loggedAt = clock.now();
        log.warn({ seconds: Math.round((end - loggedAt) / 1000) }, `no member to join responds, retrying: ${details}`);
      }
    }
    await waitFor(clock, RETRY_DELAY, signal);
  }
}

/**
 * Finds the other members after all of them have changed their addresses. The node's configuration has the old ones,
 * and the addresses to join have no ids. So while no leader is known, each is polled for its id, until `signal` fires.
 */
export async function followMovedMembers(host: RaftHost, options: SearchOptions): Promise<void> {
  for (;;) {
    await waitFor(systemClock(), POLL_INTERVAL, options.signal);
    if (options.signal?.aborted === true) return;
    const groups = host
      .status()
      .filter(({ failure, membership }) => failure === undefined && membership.members.length > 0);
    if (groups.every(({ leader }) => leader !== undefined)) continue;
    const peers = (await probePeers(options)).filter(({ clusterId }) => clusterId === host.clusterId);
    host.lookFor(new Map(peers.map(({ id, address }) => [nodeId(id), address])));
  }
}
