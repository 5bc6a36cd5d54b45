import {
  type ClientConnection,
  type ClientTransport,
  DEFAULT_GROUP,
  type GroupId,
  groupId,
  type NodeStatus,
  ProtocolError,
  type RaftHost,
  type ServiceRequest,
  type ServiceResponse,
  UnavailableError,
} from '@lolraft/raft-core';
import {
  byHand,
  compareNames,
  diagnose,
  type Diagnosis,
  GROUPS_SERVICE,
  type StatusSource,
  surveyGroups,
  unknownOf,
  warningOf,
  withLeftovers,
} from '@lolraft/raft-client/internal';
import { onAbort, raceAbort } from '@lolraft/raft-core/internal';
import { isManagedGroup } from '../cluster/managed-groups.js';
import { groupReport, groupsReport } from './group-report.js';

/** How a node requests the status of the other members. With an access policy, it needs the role `read`. */
export interface StatusCaller {
  readonly transport: ClientTransport;
  readonly credential?: string | undefined;
}

/** Milliseconds that a survey allows beyond its request. A handshake with TLS takes four round trips. */
const CONNECT_TIME = 4_000;
const NO_GROUP = unknownOf('notMember', 'this node runs no group', byHand('open the page of a member'));

/** What a `StatusPage` shows of a host without shards: the survey of `raftctl status`, for each of its groups. */
export function groupStatusSource(host: RaftHost, caller: StatusCaller): StatusSource {
  return async (signal) => {
    // The default group comes first, because it is the one that the continuous backup covers.
    const groups = new Map([...host.groups].sort(([a], [b]) => rank(a) - rank(b) || compareNames(a, b)));
    using peers = new PeerConnections(caller, signal);
    const ownStatuses = new Map<string, NodeStatus>();
    const surveys = await surveyGroups(
      async (name, address, timeout) => {
        const id = groupId(name);
        if (address !== host.address) return await peers.status(address, id, timeout + CONNECT_TIME);
        // The node may be unable to dial its own address, or lack the right to call itself.
        const own = host.group(id).status();
        ownStatuses.set(id, own);
        return { ...own, ...host.condition(id) };
      },
      new Map([...groups.keys()].map((id) => [id, [host.address]])),
    );
    // A group that has left this node during the survey is no problem.
    const found = [...groups].flatMap(([id, group], i) => {
      const [own, survey] = [ownStatuses.get(id), surveys[i]];
      return own && survey && host.groups.get(id) === group ? [{ own, survey }] : [];
    });
    const stopped = host.stoppedGroups();
    const [first] = found;
    if (first === undefined) return { problems: [NO_GROUP], summary: [], members: [] };
    if (found.length + stopped.length === 1) return groupReport(first.own, first.survey);
    const diagnoses = found.map(({ own, survey }) => {
      const diagnosis = diagnose(survey.answers, own);
      return own.membership.members.length === 0 && isManagedGroup(host, own.group)
        ? ofNewReplica(diagnosis, own)
        : diagnosis;
    });
    return groupsReport(await withLeftovers(diagnoses, (...request) => peers.report(...request)), stopped);
  };
}

function ofNewReplica(diagnosis: Diagnosis, { id, group }: NodeStatus): Diagnosis {
  const advice = byHand('the leader sends it. If this lasts, see "raftctl status"');
  const waiting = warningOf('waiting', `${id} waits for its data`, advice, { subject: id, groups: [group] });
  return { ...diagnosis, problems: diagnosis.problems.map((each) => (each.kind === 'notMember' ? waiting : each)) };
}

const rank = (group: GroupId): number => (group === DEFAULT_GROUP ? 0 : 1);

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
    const response = await this.#call(address, { type: 'status', group }, timeout);
    if (response.type !== 'status') throw new ProtocolError(`${address} has not responded with its status`);
    return response.status;
  }

  /** What a node knows of a group. @throws {RaftError} */
  async report(address: string, payload: Uint8Array): Promise<Uint8Array> {
    const { name: service, method } = GROUPS_SERVICE;
    const response = await this.#call(address, { type: 'invoke', service, method, payload }, CONNECT_TIME);
    if (response.type !== 'invoke') throw new ProtocolError(`${address} has not responded with its report`);
    return response.value;
  }

  async #call(address: string, request: ServiceRequest, timeout: number): Promise<ServiceResponse> {
    const { transport, credential } = this.#caller;
    const connecting = this.#connections.get(address) ?? transport.connect(address, { signal: this.#end.signal });
    this.#connections.set(address, connecting);
    const signal = AbortSignal.timeout(timeout);
    try {
      const connection = await raceAbort(connecting, signal);
      return await connection.call(request, { signal, ...(credential !== undefined && { credential }) });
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
