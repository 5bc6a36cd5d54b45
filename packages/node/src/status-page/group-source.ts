import {
  type ClientConnection,
  type ClientTransport,
  type GroupId,
  type NodeStatus,
  ProtocolError,
  type RaftHost,
  UnavailableError,
} from '@lolraft/raft-core';
import { byCommand, byHand, type StatusSource, survey, unknownOf } from '@lolraft/raft-client/internal';
import { onAbort, raceAbort } from '@lolraft/raft-core/internal';
import { groupReport } from './group-report.js';

/** How a node requests the status of the other members. With an access policy, it needs the role `read`. */
export interface StatusCaller {
  readonly transport: ClientTransport;
  readonly credential?: string | undefined;
}

/** @limit Groups that the status page surveys without shards. Each group costs one request for each member. */
const MAX_GROUPS = 64;
/** Milliseconds that a survey allows beyond its request. A handshake with TLS takes four round trips. */
const CONNECT_TIME = 4_000;
const TOO_MANY = unknownOf(
  'notSurveyed',
  `only the first ${MAX_GROUPS} groups of this node are checked`,
  byCommand('raftctl status --group NAME', 'for the others, run'),
);
const NO_GROUP = unknownOf('notMember', 'this node runs no group', byHand('open the page of a member'));

/** What a `StatusPage` shows of a host without shards: the survey of `raftctl status`, for each of its groups. */
export function groupStatusSource(host: RaftHost, caller: StatusCaller): StatusSource {
  return async (signal) => {
    const groups = [...host.groups.values()];
    if (groups.length === 0) return { problems: [NO_GROUP], summary: [], members: [] };
    using peers = new PeerConnections(caller, signal);
    const reports = await Promise.all(
      groups.slice(0, MAX_GROUPS).map(async (group) => {
        const own = group.status();
        // The node may be unable to dial its own address, or lack the right to call itself.
        const status = (address: string, { timeout }: { readonly timeout: number }): Promise<NodeStatus> =>
          address === host.address
            ? Promise.resolve({ ...own, ...host.condition() })
            : peers.status(address, group.id, timeout + CONNECT_TIME);
        return groupReport(own, await survey({ status }, [host.address]), groups.length > 1 ? group.id : undefined);
      }),
    );
    if (reports.length === 1 && reports[0] !== undefined) return reports[0];
    return {
      problems: [...reports.flatMap(({ problems }) => problems), ...(groups.length > MAX_GROUPS ? [TOO_MANY] : [])],
      quorums: reports.flatMap(({ quorums = [] }) => quorums),
      backlogs: reports.flatMap(({ backlogs = [] }) => backlogs),
      summary: [['Groups', String(groups.length)]],
      notes: reports.flatMap(({ notes = [] }) => notes),
      members: reports.flatMap(({ members }) => members),
    };
  };
}

/** The connections of one survey, which all groups share. New ones also show a handshake that has begun to fail. */
class PeerConnections implements Disposable {
  readonly #caller: StatusCaller;
  readonly #connections = new Map<string, Promise<ClientConnection>>();
  readonly #end = new AbortController();
  readonly #stopListening: () => void;

  constructor(caller: StatusCaller, signal: AbortSignal) {
    this.#caller = caller;
    this.#stopListening = onAbort(signal, () => this.#close());
  }

  /** @param timeout Milliseconds, including the time to connect. @throws {RaftError} */
  async status(address: string, group: GroupId, timeout: number): Promise<NodeStatus> {
    const { transport, credential } = this.#caller;
    const connecting = this.#connections.get(address) ?? transport.connect(address, { signal: this.#end.signal });
    this.#connections.set(address, connecting);
    const signal = AbortSignal.timeout(timeout);
    try {
      const connection = await raceAbort(connecting, signal);
      const response = await connection.call(
        { type: 'status', group },
        { signal, ...(credential !== undefined && { credential }) },
      );
      if (response.type !== 'status') throw new ProtocolError(`${address} has not responded with its status`);
      return response.status;
    } catch (error) {
      if (!signal.aborted) throw error;
      throw new UnavailableError(`${address} has not responded within ${timeout} ms`, 'not_applied', error);
    }
  }

  #close(): void {
    this.#end.abort();
    // `status` has reported the connections that failed.
    void Promise.allSettled([...this.#connections.values()].map(async (connecting) => (await connecting).close()));
  }

  [Symbol.dispose](): void {
    this.#stopListening();
    this.#close();
  }
}
