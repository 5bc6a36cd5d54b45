import { singleKey } from '@lolraft/kvs-client/internal';
import { type MemberChange, type NodeId, type RaftGroup, RaftError } from '@lolraft/raft-core';
import type { LocalStore } from '../../../service/local-store.js';
import { checkNotInRepair } from '../../../service/repair.js';
import { boundsOf } from '../../../machine/tree/keys.js';
import type { Store } from '../../../machine/state/store.js';
import { streamSnapshot } from '../backup/stream-snapshot.js';
import type { Authenticator } from '../auth/authenticator.js';
import type { MethodResult, EtcdCall, EtcdMethod, EtcdStream } from '../contract.js';
import type { Credential } from '../auth/credential.js';
import { downgrade } from './downgrade.js';
import { EtcdError, etcdError } from '../errors.js';
import { GrpcStatus } from '../../grpc/status.js';
import * as kv from './kv.js';
import { LeaseIds, leasesOf, mayCollide } from '../leases/lease-ids.js';
import { LeaseRenewals } from '../leases/lease-renewals.js';
import * as leases from '../leases/leases.js';
import { hashKv } from './hash.js';
import { type ResponseWriter, ServerStream } from '../server-stream.js';
import { addressFrom, type ClientUrls, memberListFor, numericIdOf } from './members.js';
import { describe, method } from './method.js';
import * as ownership from './ownership.js';
import type { QueueDeps } from './owner-queue.js';
import { type RangeStreamDeps, streamRange } from './range-stream.js';
import { isReadOnly, STATS } from './requests.js';
import { AliasRewriter } from '../leases/alias-rewriter.js';
import { userMethods } from '../auth/user-methods.js';
import type { Views } from '../../views.js';
import type { Int64, proto } from '../wire.js';

/** The etcd release that this server reports. Clients detect features by it. Digits and dots only. */
export const ETCD_VERSION = '3.5.16';
/** The storage version of the databases that this server writes. */
export const STORAGE_VERSION = '3.5.0';

const TRANSFER_MS = 5_000;
const MEMBERSHIP_MS = 10_000;
/** Values of `AlarmAction` and `AlarmType`. */
const ALARM = { get: 0, any: 0, noSpace: 1 } as const;

export interface EtcdDeps {
  readonly group: RaftGroup;
  /** This node's state of the group. */
  readonly state: () => Store;
  /** Frees the unused disk space of this node. */
  readonly defragment: () => Promise<void>;
  /** Whether the store has reached its quota: etcd's alarm NOSPACE. */
  readonly isFull: () => boolean;
  /** The store, for a caller. */
  readonly store: (credential?: Credential) => LocalStore;
  /** Like `store`, but it renews leases through the other voters. */
  readonly relayedStore: (credential?: Credential) => LocalStore;
  readonly views: Views;
  readonly urls: ClientUrls;
  /** The id of the node that waits at an address to join. @throws {EtcdError | RaftError} */
  readonly nodeIdAt: (address: string, call: EtcdCall) => Promise<NodeId>;
  readonly callers: Authenticator;
  readonly watch: EtcdStream['open'];
  /** Waits until this node has applied a matching change, or the caller has gone. */
  readonly changed: QueueDeps['changed'];
  /** Retries an attempt for a while if it fails for lack of a leader, unless the call requires a leader. */
  readonly retryWithoutLeader: <T>(call: Pick<EtcdCall, 'needsLeader'>, attempt: () => Promise<T>) => Promise<T>;
  readonly header: (revision: number) => proto.ResponseHeader.$Properties;
}

/** The methods of etcd's API over one store. */
export function methodsOf(deps: EtcdDeps): readonly EtcdMethod[] {
  return [
    ...keyMethods(deps),
    ...leaseMethods(deps),
    ...clusterMethods(deps),
    ...maintenanceMethods(deps),
    ...userMethods(deps.callers, () => deps.state().revision),
    ...ownershipMethods(deps),
  ];
}

/** The streaming methods of etcd's API. */
export function streamsOf({
  group,
  state,
  callers,
  watch,
  store,
  relayedStore,
  views,
  changed,
  retryWithoutLeader,
  header,
}: EtcdDeps): readonly EtcdStream[] {
  const renewals = ['LeaseKeepAliveRequest', 'LeaseKeepAliveResponse'] as const;
  return [
    { ...describe('Watch', 'Watch', '/v3/watch', 'WatchRequest', 'WatchResponse'), open: watch },
    {
      ...describe('KV', 'RangeStream', undefined, 'RangeRequest', 'RangeStreamResponse'),
      open: (call, sink) => {
        call.requireRole('read');
        const deps: RangeStreamDeps = {
          store: store(call.credential),
          header,
          retryWithoutLeader: (attempt) => retryWithoutLeader(call, attempt),
        };
        return new ServerStream<proto.RangeRequest.$Properties>(sink, (request, writer) =>
          streamRange(deps, request, withLeaseAliases(state, whileReadable(call, writer))),
        );
      },
    },
    {
      ...describe('Lease', 'LeaseKeepAlive', '/v3/lease/keepalive', ...renewals),
      open: (call, sink) => {
        call.requireRole('write');
        const ids = idsOf({ state, store }, call);
        return new LeaseRenewals(sink, {
          direct: { store: store(call.credential), colliding: (named) => ids.colliding(named) },
          // A node that does not reach the leader cannot catch up.
          relayed: { store: relayedStore(call.credential), colliding: async (named) => ids.collidingLocally(named) },
          header: () => header(state().revision),
          authorize: () => call.requireRole('write'),
          // etcd's Go client always requires a leader here, and etcd still keeps its stream through an election.
          retryWithoutLeader: (attempt) => retryWithoutLeader({ needsLeader: false }, attempt),
        });
      },
    },
    {
      ...describe('Election', 'Observe', '/v3/election/observe', 'LeaderRequest', 'LeaderResponse'),
      open: (call, sink) => {
        call.requireRole('read');
        const deps = { store: store(call.credential), ids: idsOf({ state, store }, call), views, changed };
        return new ServerStream<proto.LeaderRequest.$Properties>(sink, (request, writer) =>
          ownership.observe(deps, header, request, withLeaseAliases(state, whileReadable(call, writer))),
        );
      },
    },
    {
      ...describe('Maintenance', 'Snapshot', '/v3/maintenance/snapshot', 'SnapshotRequest', 'SnapshotResponse'),
      open: (call, sink) =>
        new ServerStream(sink, async (_, writer) => {
          await retryWithoutLeader(call, async () => call.requireRole('admin'));
          checkNotInRepair(group);
          await callers.etcdHashes.settled();
          // Catch up, so that the backup has all acknowledged writes.
          await retryWithoutLeader(call, () => callers.catchUp()).catch(refuseStaleSnapshot);
          // Catching up may have enabled or changed users.
          call.requireRole('admin');
          callers.etcdHashes.warnOfMissing(callers.users);
          await streamSnapshot(state, STORAGE_VERSION, {
            gone: writer.gone,
            send: (response) => {
              // A repair may begin, or the token may be revoked, while the backup is sent.
              checkNotInRepair(group);
              call.requireRole('admin');
              return writer.send(response);
            },
          });
        }),
    },
  ];
}

/** Checks the role again before each response, because a stream can outlive its token. */
function whileReadable(call: EtcdCall, writer: ResponseWriter): ResponseWriter {
  return {
    gone: writer.gone,
    send: (response) => {
      call.requireRole('read');
      return writer.send(response);
    },
  };
}

function idsOf({ state, store }: Pick<EtcdDeps, 'state' | 'store'>, { credential }: EtcdCall): LeaseIds {
  return new LeaseIds(state, store(credential));
}

function withLeaseAliases(state: () => Store, writer: ResponseWriter): ResponseWriter {
  const aliases = new AliasRewriter(state);
  return { gone: writer.gone, send: (response) => writer.send(aliases.rewrite(response)) };
}

/** Runs a request that names a lease. Most ids need no check, and do not wait for one. */
function withLease<T>(deps: EtcdDeps, call: EtcdCall, id: Int64 | null | undefined, run: () => Promise<T>): Promise<T> {
  return id && mayCollide(id) ? idsOf(deps, call).check([id]).then(run) : run();
}

function refuseStaleSnapshot(cause: unknown): never {
  if (!(cause instanceof RaftError)) throw cause;
  // etcdctl would repeat a call that is "unavailable", and never show the message.
  throw new EtcdError(
    GrpcStatus.FAILED_PRECONDITION,
    'this node has no leader, or cannot catch up with it, so its snapshot may lack writes. Try again, or use another ' +
      'node. To save what it has, run "kvs snapshot save --node ADDRESS --stale"',
    { cause },
  );
}

function leaseMethods(deps: EtcdDeps): EtcdMethod[] {
  const store = ({ credential }: EtcdCall): LocalStore => deps.store(credential);
  return [
    method(
      ['Lease', 'LeaseGrant'],
      '/v3/lease/grant',
      ['LeaseGrantRequest', 'LeaseGrantResponse'],
      'write',
      (request, call) => leases.grant(store(call), request),
    ),
    method(
      ['Lease', 'LeaseRevoke'],
      '/v3/lease/revoke',
      ['LeaseRevokeRequest', 'LeaseRevokeResponse'],
      'write',
      (request: proto.LeaseRevokeRequest.$Properties, call) =>
        withLease(deps, call, request.ID, () => leases.revoke(store(call), request)),
    ),
    method(
      ['Lease', 'LeaseTimeToLive'],
      '/v3/lease/timetolive',
      ['LeaseTimeToLiveRequest', 'LeaseTimeToLiveResponse'],
      'read',
      (request: proto.LeaseTimeToLiveRequest.$Properties, call) =>
        withLease(deps, call, request.ID, () =>
          leases.timeToLive(listDeps(deps, call), request, (key) =>
            deps.callers.checkRead(call.credential, boundsOf(singleKey(key))),
          ),
        ),
    ),
    method(
      ['Lease', 'LeaseLeases'],
      '/v3/lease/leases',
      ['LeaseLeasesRequest', 'LeaseLeasesResponse'],
      'read',
      async (_, call) => {
        await deps.callers.checkLeaseList(call.credential);
        return leases.list(listDeps(deps, call), idsOf(deps, call));
      },
    ),
  ];
}

function listDeps(deps: EtcdDeps, call: EtcdCall): leases.LeaseListDeps {
  return { store: deps.store(call.credential), pin: () => deps.views.pin(call) };
}

function keyMethods(deps: EtcdDeps): EtcdMethod[] {
  const store = ({ credential }: EtcdCall): LocalStore => deps.store(credential);
  const aliases = (): AliasRewriter => new AliasRewriter(deps.state);
  return [
    method(['KV', 'Range'], '/v3/kv/range', ['RangeRequest', 'RangeResponse'], 'read', (request, call) =>
      aliases().rewriteResult(kv.range({ store: store(call), views: deps.views }, request, call)),
    ),
    method(
      ['KV', 'Put'],
      '/v3/kv/put',
      ['PutRequest', 'PutResponse'],
      'write',
      (request: proto.PutRequest.$Properties, call) =>
        withLease(deps, call, request.lease, () =>
          request.prev_kv === true
            ? aliases().rewriteResult(kv.put(store(call), request))
            : kv.put(store(call), request),
        ),
    ),
    method(
      ['KV', 'DeleteRange'],
      '/v3/kv/deleterange',
      ['DeleteRangeRequest', 'DeleteRangeResponse'],
      'write',
      (request, call) => aliases().rewriteResult(kv.deleteRange(store(call), request)),
    ),
    method(
      ['KV', 'Txn'],
      '/v3/kv/txn',
      ['TxnRequest', 'TxnResponse'],
      'read',
      async (request: proto.TxnRequest.$Properties, call) => {
        if (!isReadOnly(request)) call.requireRole('write');
        const found = leasesOf(request);
        if (found.named.length + found.bounds.length > 0) await idsOf(deps, call).checkTxn(found);
        return await aliases().rewriteResult(kv.txn({ store: store(call), views: deps.views }, request, call));
      },
    ),
    method(
      ['KV', 'Compact'],
      '/v3/kv/compaction',
      ['CompactionRequest', 'CompactionResponse'],
      'write',
      async (request, call) => {
        await deps.callers.checkCompaction(call.credential);
        return kv.compact(store(call), request);
      },
    ),
  ];
}

function clusterMethods({ group, urls, nodeIdAt, callers }: EtcdDeps): EtcdMethod[] {
  /** @throws {EtcdError} */
  const change = async (
    { forwardedToken: credential }: EtcdCall,
    ID: Int64 | null | undefined,
    changeOf: (id: NodeId) => MemberChange,
  ): Promise<MethodResult<{ readonly members: proto.Member.$Properties[] }>> => {
    const member = group.status().membership.members.find(({ id }) => numericIdOf(id) === ID);
    if (member === undefined) throw etcdError('memberNotFound');
    await group.changeMembership([changeOf(member.id)], { credential, timeout: MEMBERSHIP_MS });
    return { revision: 0, body: { members: urls.list(group.status()) } };
  };
  return [
    method(
      ['Cluster', 'MemberAdd'],
      '/v3/cluster/member/add',
      ['MemberAddRequest', 'MemberAddResponse'],
      'admin',
      async ({ peerURLs, isLearner }: proto.MemberAddRequest.$Properties, call) => {
        const status = group.status();
        const address = addressFrom(peerURLs, status);
        if (status.membership.members.some((member) => member.address === address)) throw etcdError('addressTaken');
        const id = await nodeIdAt(address, call);
        const role = isLearner === true ? 'learner' : 'voter';
        const { forwardedToken: credential } = call;
        await group.changeMembership([{ type: 'add', id, address, role }], { credential, timeout: MEMBERSHIP_MS });
        const members = urls.list(group.status());
        return { revision: 0, body: { member: members.find(({ ID }) => ID === numericIdOf(id)) ?? null, members } };
      },
    ),
    method(
      ['Cluster', 'MemberRemove'],
      '/v3/cluster/member/remove',
      ['MemberRemoveRequest', 'MemberRemoveResponse'],
      'admin',
      ({ ID }: proto.MemberRemoveRequest.$Properties, call) => change(call, ID, (id) => ({ type: 'remove', id })),
    ),
    method(
      ['Cluster', 'MemberUpdate'],
      '/v3/cluster/member/update',
      ['MemberUpdateRequest', 'MemberUpdateResponse'],
      'admin',
      ({ ID, peerURLs }: proto.MemberUpdateRequest.$Properties, call) => {
        const address = addressFrom(peerURLs, group.status());
        return change(call, ID, (id) => ({ type: 'move', id, address }));
      },
    ),
    method(
      ['Cluster', 'MemberPromote'],
      '/v3/cluster/member/promote',
      ['MemberPromoteRequest', 'MemberPromoteResponse'],
      'admin',
      ({ ID }: proto.MemberPromoteRequest.$Properties, call) => change(call, ID, (id) => ({ type: 'promote', id })),
    ),
    method(
      ['Cluster', 'MemberList'],
      '/v3/cluster/member/list',
      ['MemberListRequest', 'MemberListResponse'],
      undefined,
      async (_, call) => ({
        revision: 0,
        body: memberListFor(call, callers.users.areEnabled, urls.list(group.status())),
      }),
    ),
  ];
}

function maintenanceMethods({ group, state, store, isFull, callers, defragment }: EtcdDeps): EtcdMethod[] {
  return [
    method(
      ['Maintenance', 'Status'],
      '/v3/maintenance/status',
      ['StatusRequest', 'StatusResponse'],
      'read',
      async () => {
        const { revision, result } = await store().read(STATS, 'local');
        const { leader, term, commitIndex, appliedIndex, membership, id, failure } = group.status();
        // etcd's file is never empty, and monitors take 0 for a missing size.
        const size = Math.max(1, result.bytes + result.historyBytes);
        const alarm = isFull() ? `memberID:${numericIdOf(id)} alarm:NOSPACE ` : [];
        const errors = [leader === undefined ? 'etcdserver: no leader' : [], failure ?? [], alarm].flat();
        return {
          revision,
          body: {
            version: ETCD_VERSION,
            dbSize: size,
            dbSizeInUse: size,
            errors,
            leader: leader === undefined ? 0 : numericIdOf(leader),
            raftIndex: commitIndex,
            raftTerm: term,
            raftAppliedIndex: appliedIndex,
            isLearner: membership.members.find((member) => member.id === id)?.role === 'learner',
          },
        };
      },
    ),
    // The alarm follows the state: it ends when there is free space, and no request raises or clears it.
    method(
      ['Maintenance', 'Alarm'],
      '/v3/maintenance/alarm',
      ['AlarmRequest', 'AlarmResponse'],
      'read',
      (request: proto.AlarmRequest.$Properties, call) => {
        const action: number = request.action ?? ALARM.get;
        if (action !== ALARM.get && callers.users.areEnabled) call.requireRole('admin');
        const type: number = request.alarm ?? ALARM.any;
        const isListed = action === ALARM.get && (type === ALARM.any || type === ALARM.noSpace) && isFull();
        const alarms = isListed ? [{ memberID: numericIdOf(group.status().id), alarm: ALARM.noSpace }] : [];
        return Promise.resolve({ revision: state().revision, body: { alarms } });
      },
    ),
    // At the first path, etcd 3.5 serves HashKV. Later releases serve Hash, whose response is a subset.
    ...(
      [
        ['Hash', '/v3/maintenance/hash'],
        ['HashKV', '/v3/maintenance/hashkv'],
      ] as const
    ).map(([name, path]) =>
      method(['Maintenance', name], path, ['HashKVRequest', 'HashKVResponse'], 'admin', (request, call) =>
        hashKv(store(call.credential), request),
      ),
    ),
    method(
      ['Maintenance', 'Defragment'],
      '/v3/maintenance/defragment',
      ['DefragmentRequest', 'DefragmentResponse'],
      'admin',
      async () => {
        await defragment();
        return { revision: 0, body: {} };
      },
    ),
    method(
      ['Maintenance', 'MoveLeader'],
      '/v3/maintenance/transfer-leadership',
      ['MoveLeaderRequest', 'MoveLeaderResponse'],
      'admin',
      async ({ targetID }: proto.MoveLeaderRequest.$Properties) => {
        const { role, membership } = group.status();
        if (role !== 'leader') throw etcdError('notLeader');
        const target = membership.members.find(({ id }) => numericIdOf(id) === targetID);
        if (target === undefined || target.role === 'learner') throw etcdError('badTransferee');
        await group.transferLeadership(target.id, { timeout: TRANSFER_MS });
        return { revision: 0, body: {} };
      },
    ),
    method(
      ['Maintenance', 'Downgrade'],
      '/v3/maintenance/downgrade',
      ['DowngradeRequest', 'DowngradeResponse'],
      'admin',
      async (request) => downgrade(request),
    ),
  ];
}

function ownershipMethods({ state, store, views, changed }: EtcdDeps): EtcdMethod[] {
  const deps = ({ credential, gone, connection }: EtcdCall): QueueDeps => ({
    connection,
    views,
    store: store(credential),
    ids: new LeaseIds(state, store(credential)),
    changed,
    gone,
  });
  return [
    method(['Lock', 'Lock'], '/v3/lock/lock', ['LockRequest', 'LockResponse'], 'write', (request, call) =>
      ownership.lock(deps(call), request),
    ),
    method(['Lock', 'Unlock'], '/v3/lock/unlock', ['UnlockRequest', 'UnlockResponse'], 'write', (request, call) =>
      ownership.unlock(deps(call), request),
    ),
    method(
      ['Election', 'Campaign'],
      '/v3/election/campaign',
      ['CampaignRequest', 'CampaignResponse'],
      'write',
      (request, call) => ownership.campaign(deps(call), request),
    ),
    method(
      ['Election', 'Proclaim'],
      '/v3/election/proclaim',
      ['ProclaimRequest', 'ProclaimResponse'],
      'write',
      (request, call) => ownership.proclaim(deps(call), request),
    ),
    method(
      ['Election', 'Leader'],
      '/v3/election/leader',
      ['LeaderRequest', 'LeaderResponse'],
      'read',
      (request, call) => new AliasRewriter(state).rewriteResult(ownership.leader(deps(call), request)),
    ),
    method(
      ['Election', 'Resign'],
      '/v3/election/resign',
      ['ResignRequest', 'ResignResponse'],
      'write',
      (request, call) => ownership.resign(deps(call), request),
    ),
  ];
}
