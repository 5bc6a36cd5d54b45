// The calls by which the nodes of a cluster learn from each other which names of groups are used, or deleted.
import type { RaftClient } from '@lolraft/raft-client';
import { GROUPS_SERVICE } from '@lolraft/raft-client/internal';
import { type GroupId, groupId, type MountedService, UnavailableError } from '@lolraft/raft-core';
import { SURVEY_TIMEOUT_MS } from '@lolraft/raft-core/client/internal';
import type { GroupsContents } from '@lolraft/raft-core/internal';
import { checkGroupName } from './names.js';
import { deletionMarkOf, isDeletionMark, parseReservation, type Reservation, reservationOf } from './reservations.js';
import { mainMembership, type Report, type ReportDeps, reportOf } from './report.js';

const { name: SERVICE, method: REPORT } = GROUPS_SERVICE;
const RESERVE = 'Reserve';
const LIST = 'ListReservations';
const DELETE = 'Delete';
const COMPLETE_RESTORE = 'CompleteRestore';
const LIST_BACKUP = 'ListBackup';
const COUNT_DELETIONS = 'CountDeletions';
/** Requests are cut to this length, above that of any valid one, so that no refusal quotes a long one in full. */
const MAX_REQUEST_BYTES = 160;
/** Reservations in one response. */
const PAGE_SIZE = 1_000;

type Client = Pick<RaftClient, 'call'>;

/** A node, with the store that the caller expects there. */
interface Target {
  readonly address: string;
  readonly store: string;
}

/** @param end Deletes the replica of a group that is marked. It resolves in time for the response. */
export function groupsService(
  deps: ReportDeps,
  end: (id: GroupId) => Promise<void>,
  completeRestore: () => Promise<void>,
): MountedService {
  const { host, reservations, gate } = deps;
  const requireOwn = (store: string): void => {
    if (store !== host.storeId)
      throw new UnavailableError(`${host.id} has another store than the caller expects`, 'not_applied');
  };
  const method = (role: 'read' | 'write' | 'admin', respond: (request: string) => Promise<unknown>) =>
    ({
      kind: 'unary',
      role,
      async handle(request: Uint8Array): Promise<Uint8Array> {
        const response = await respond(new TextDecoder().decode(request.subarray(0, MAX_REQUEST_BYTES)));
        return new TextEncoder().encode(JSON.stringify(response));
      },
    }) as const;
  const methods = {
    [REPORT]: method('read', async (name) => await reportOf(deps, groupId(name))),
    [RESERVE]: method('write', async (reservation) => {
      const { id, store } = parseReservation(reservation);
      // The reservation of an unknown store would use the name up.
      if (isDeletionMark(reservation) || !mainMembership(host).members.some((member) => member.store === store))
        throw new UnavailableError(`${host.id} knows no node with the store ${store}`, 'not_applied');
      await reservations.add([reservation]);
      return await reportOf(deps, id);
    }),
    [LIST]: method('read', (last) => reservations.listAfter(last, PAGE_SIZE)),
    [DELETE]: method('admin', async (request) => {
      const { id, store } = parseReservation(request);
      requireOwn(store);
      await reservations.add([deletionMarkOf(checkGroupName(id))]);
      await end(id);
      return null;
    }),
    [COMPLETE_RESTORE]: method('admin', () => completeRestore().then(() => null)),
    [LIST_BACKUP]: method('read', async (store) => {
      requireOwn(store);
      const contents = (await gate.read())?.contents;
      if (contents === undefined) throw new UnavailableError(`${host.id} knows of no restored backup`, 'not_applied');
      return contents;
    }),
    [COUNT_DELETIONS]: method('read', async (store) => {
      requireOwn(store);
      return (await reservations.deleted()).size;
    }),
  };
  return { name: SERVICE, methods };
}

/** Fetches a node's report on a group. @param reservation The node stores it before it reports. @throws {RaftError} */
export function fetchReport(
  client: Client,
  address: string,
  { id, reservation }: { readonly id: GroupId; readonly reservation?: Reservation | undefined },
  signal: AbortSignal,
): Promise<Report> {
  return call<Report>(client, address, reservation === undefined ? REPORT : RESERVE, reservation ?? id, signal);
}

/** All reservations of a node. They are read before any is stored, because that node may leave soon. */
export async function fetchReservations(client: Client, address: string, signal: AbortSignal): Promise<Reservation[]> {
  const all: Reservation[] = [];
  for (;;) {
    const page = await call<Reservation[]>(client, address, LIST, all.at(-1) ?? '', signal);
    all.push(...page);
    if (page.length < PAGE_SIZE) return all;
  }
}

/** Asks a node to delete a group, and resolves once that node has stored the mark. @throws {RaftError} */
export async function requestDeletion(client: Client, node: Target, id: GroupId, signal: AbortSignal): Promise<void> {
  await call<null>(client, node.address, DELETE, reservationOf(id, node.store), signal);
}

/** The number of marks that a node has. @throws {RaftError} */
export function countDeletions(client: Client, node: Target, signal: AbortSignal): Promise<number> {
  return call<number>(client, node.address, COUNT_DELETIONS, node.store, signal);
}

/** The groups of the backup with which the cluster began. @throws {RaftError} */
export function fetchBackupContents(client: Client, node: Target, signal: AbortSignal): Promise<GroupsContents> {
  return call<GroupsContents>(client, node.address, LIST_BACKUP, node.store, signal);
}

async function call<T>(client: Client, node: string, method: string, request: string, signal: AbortSignal): Promise<T> {
  const options = { node, timeout: SURVEY_TIMEOUT_MS, idempotent: true, signal };
  const response = await client.call(SERVICE, method, new TextEncoder().encode(request), options);
  return JSON.parse(new TextDecoder().decode(response)) as T;
}
