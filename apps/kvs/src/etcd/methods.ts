import { singleKey } from '@lolraft/kvs-client';
import { type MemberChange, type NodeId, type RaftGroup, RaftError } from '@lolraft/raft-core';
import type { StoreCalls } from '../api/store-calls.js';
import { checkNotInRepair } from '../repair.js';
import { boundsOf } from '../state/keys.js';
import type { Store } from '../state/store.js';
import { tellSnapshot } from './backup/tell-snapshot.js';
import type { Callers } from './callers.js';
import type { Answered, EtcdCall, EtcdMethod, EtcdStream } from './contract.js';
import type { Credential } from './credential.js';
import { downgrade } from './downgrade.js';
import { refusal } from './errors.js';
import * as kv from './kv.js';
import { LeaseIds, leasesOf, mayCollide } from './lease-ids.js';
import { LeaseRenewals } from './lease-renewals.js';
import * as leases from './leases.js';
import { hashKv } from './hash.js';
import { type Listener, LongAnswer } from './long-answer.js';
import { addressFrom, type ClientUrls, numberOf } from './members.js';
import { describe, method } from './method.js';
import * as ownership from './ownership.js';
import type { QueueSite } from './queue.js';
import { type RangeStreamSite, tellRange } from './range-stream.js';
import { isReadOnly, STATS } from './requests.js';
import { ShownLeases } from './shown-leases.js';
import { userMethods } from './user-methods.js';
import type { Views } from '../api/views.js';
import type { Int64, proto } from './wire.js';

/** The etcd release that this server reports. Clients detect features by it. Digits and dots only. */
export const ETCD_VERSION = '3.5.16';
/** The storage version of the databases that this server writes. */
export const STORAGE_VERSION = '3.5.0';

const TRANSFER_MS = 5_000;
const MEMBERSHIP_MS = 10_000;
/** Values of `AlarmAction` and `AlarmType`. */
const ALARM = { get: 0, any: 0, noSpace: 1 } as const;

export interface EtcdSite {
  readonly group: RaftGroup;
  /** This node's state of the group. */
  readonly state: () => Store;
  /** Whether the store has reached its quota: etcd's alarm NOSPACE. */
  readonly isFull: () => boolean;
  /** The store, for a caller. */
  readonly store: (credential?: Credential) => StoreCalls;
  readonly views: Views;
  readonly urls: ClientUrls;
  /** The id of the node that waits at an address to join. @throws {EtcdError | RaftError} */
  readonly nameAt: (address: string, call: EtcdCall) => Promise<NodeId>;
  readonly callers: Callers;
  readonly watch: EtcdStream['open'];
  /** Waits until this node has applied a matching change, or the caller has gone. */
  readonly changed: QueueSite['changed'];
  /** Retries an attempt for a while if it fails for lack of a leader, unless the call requires a leader. */
  readonly patiently: <T>(call: Pick<EtcdCall, 'needsLeader'>, attempt: () => Promise<T>) => Promise<T>;
  readonly header: (revision: number) => proto.ResponseHeader.$Properties;
}

/** The methods of etcd's API over one store. */
export function methodsOf(site: EtcdSite): readonly EtcdMethod[] {
  return [
    ...keyMethods(site),
    ...leaseMethods(site),
    ...clusterMethods(site),
    ...maintenanceMethods(site),
    ...userMethods(site.callers, () => site.state().revision),
    ...ownershipMethods(site),
  ];
}

/** The streaming methods of etcd's API. */
export function streamsOf({
  group,
  state,
  callers,
  watch,
  store,
  views,
  changed,
  patiently,
  header,
}: EtcdSite): readonly EtcdStream[] {
  const renewals = ['LeaseKeepAliveRequest', 'LeaseKeepAliveResponse'] as const;
  return [
    { ...describe('Watch', 'Watch', '/v3/watch', 'WatchRequest', 'WatchResponse'), open: watch },
    {
      ...describe('KV', 'RangeStream', undefined, 'RangeRequest', 'RangeStreamResponse'),
      open: (call, reader) => {
        call.needs('read');
        const site: RangeStreamSite = {
          store: store(call.credential),
          header,
          patiently: (attempt) => patiently(call, attempt),
        };
        return new LongAnswer<proto.RangeRequest.$Properties>(reader, (request, to) =>
          tellRange(site, request, showingLeases(state, to)),
        );
      },
    },
    {
      ...describe('Lease', 'LeaseKeepAlive', '/v3/lease/keepalive', ...renewals),
      open: (call, reader) => {
        call.needs('write');
        return new LeaseRenewals(reader, {
          store: store(call.credential),
          ids: idsOf({ state, store }, call),
          header: () => header(state().revision),
          // etcd's Go client always requires a leader here, and etcd still keeps its stream through an election.
          patiently: (attempt) => patiently({ needsLeader: false }, attempt),
        });
      },
    },
    {
      ...describe('Election', 'Observe', '/v3/election/observe', 'LeaderRequest', 'LeaderResponse'),
      open: (call, reader) => {
        call.needs('read');
        const site = { store: store(call.credential), ids: idsOf({ state, store }, call), views, changed };
        return new LongAnswer<proto.LeaderRequest.$Properties>(reader, (request, to) =>
          ownership.observe(site, header, request, showingLeases(state, to)),
        );
      },
    },
    {
      ...describe('Maintenance', 'Snapshot', '/v3/maintenance/snapshot', 'SnapshotRequest', 'SnapshotResponse'),
      open: (call, reader) =>
        new LongAnswer(reader, async (_, to) => {
          await patiently(call, async () => call.needs('admin'));
          checkNotInRepair(group);
          // Catch up, so that the backup has all acknowledged writes. Without a leader, back up the local state.
          await patiently(call, () => callers.lookUp()).catch(ignoreCluster);
          // Catching up may have enabled or changed users.
          call.needs('admin');
          await tellSnapshot(state, STORAGE_VERSION, {
            gone: to.gone,
            tell: (response) => {
              // A repair may begin while the backup is sent.
              checkNotInRepair(group);
              return to.tell(response);
            },
          });
        }),
    },
  ];
}

function idsOf({ state, store }: Pick<EtcdSite, 'state' | 'store'>, { credential }: EtcdCall): LeaseIds {
  return new LeaseIds(state, store(credential));
}

function showingLeases(state: () => Store, listener: Listener): Listener {
  const shown = new ShownLeases(state);
  return { gone: listener.gone, tell: (response) => listener.tell(shown.show(response)) };
}

/** Runs a request that names a lease. Most ids need no check, and do not wait for one. */
function withLease<T>(site: EtcdSite, call: EtcdCall, id: Int64 | null | undefined, run: () => Promise<T>): Promise<T> {
  return id && mayCollide(id) ? idsOf(site, call).check([id]).then(run) : run();
}

function ignoreCluster(error: unknown): void {
  if (!(error instanceof RaftError)) throw error;
}

function leaseMethods(site: EtcdSite): EtcdMethod[] {
  const store = ({ credential }: EtcdCall): StoreCalls => site.store(credential);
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
        withLease(site, call, request.ID, () => leases.revoke(store(call), request)),
    ),
    method(
      ['Lease', 'LeaseTimeToLive'],
      '/v3/lease/timetolive',
      ['LeaseTimeToLiveRequest', 'LeaseTimeToLiveResponse'],
      'read',
      (request: proto.LeaseTimeToLiveRequest.$Properties, call) =>
        withLease(site, call, request.ID, () =>
          leases.timeToLive(listSite(site, call), request, (key) =>
            site.callers.checkRead(call.credential, boundsOf(singleKey(key))),
          ),
        ),
    ),
    method(
      ['Lease', 'LeaseLeases'],
      '/v3/lease/leases',
      ['LeaseLeasesRequest', 'LeaseLeasesResponse'],
      'read',
      async (_, call) => {
        await site.callers.checkLeaseList(call.credential);
        return leases.list(listSite(site, call), idsOf(site, call));
      },
    ),
  ];
}

function listSite(site: EtcdSite, call: EtcdCall): leases.LeaseListSite {
  return { store: site.store(call.credential), pin: () => site.views.pin(call) };
}

function keyMethods(site: EtcdSite): EtcdMethod[] {
  const store = ({ credential }: EtcdCall): StoreCalls => site.store(credential);
  const shown = (): ShownLeases => new ShownLeases(site.state);
  return [
    method(['KV', 'Range'], '/v3/kv/range', ['RangeRequest', 'RangeResponse'], 'read', (request, call) =>
      shown().answer(kv.range({ store: store(call), views: site.views }, request, call)),
    ),
    method(
      ['KV', 'Put'],
      '/v3/kv/put',
      ['PutRequest', 'PutResponse'],
      'write',
      (request: proto.PutRequest.$Properties, call) =>
        withLease(site, call, request.lease, () =>
          request.prev_kv === true ? shown().answer(kv.put(store(call), request)) : kv.put(store(call), request),
        ),
    ),
    method(
      ['KV', 'DeleteRange'],
      '/v3/kv/deleterange',
      ['DeleteRangeRequest', 'DeleteRangeResponse'],
      'write',
      (request, call) => shown().answer(kv.deleteRange(store(call), request)),
    ),
    method(
      ['KV', 'Txn'],
      '/v3/kv/txn',
      ['TxnRequest', 'TxnResponse'],
      'read',
      async (request: proto.TxnRequest.$Properties, call) => {
        if (!isReadOnly(request)) call.needs('write');
        const found = leasesOf(request);
        if (found.named.length + found.bounds.length > 0) await idsOf(site, call).checkTxn(found);
        return await shown().answer(kv.txn({ store: store(call), views: site.views }, request, call));
      },
    ),
    method(
      ['KV', 'Compact'],
      '/v3/kv/compaction',
      ['CompactionRequest', 'CompactionResponse'],
      'write',
      async (request, call) => {
        await site.callers.checkCompaction(call.credential);
        return kv.compact(store(call), request);
      },
    ),
  ];
}

function clusterMethods({ group, urls, nameAt }: EtcdSite): EtcdMethod[] {
  /** @throws {EtcdError} */
  const change = async (
    { passedOn: credential }: EtcdCall,
    ID: Int64 | null | undefined,
    changeOf: (id: NodeId) => MemberChange,
  ): Promise<Answered<{ readonly members: proto.Member.$Properties[] }>> => {
    const member = group.status().membership.members.find(({ id }) => numberOf(id) === ID);
    if (member === undefined) throw refusal('memberNotFound');
    await group.changeMembership([changeOf(member.id)], { credential, timeout: MEMBERSHIP_MS });
    return { revision: 0, answer: { members: urls.list(group.status()) } };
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
        if (status.membership.members.some((member) => member.address === address)) throw refusal('addressTaken');
        const id = await nameAt(address, call);
        const role = isLearner === true ? 'learner' : 'voter';
        const { passedOn: credential } = call;
        await group.changeMembership([{ type: 'add', id, address, role }], { credential, timeout: MEMBERSHIP_MS });
        const members = urls.list(group.status());
        return { revision: 0, answer: { member: members.find(({ ID }) => ID === numberOf(id)) ?? null, members } };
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
      'read',
      () => Promise.resolve({ revision: 0, answer: { members: urls.list(group.status()) } }),
    ),
  ];
}

function maintenanceMethods({ group, state, store, isFull, callers }: EtcdSite): EtcdMethod[] {
  return [
    method(
      ['Maintenance', 'Status'],
      '/v3/maintenance/status',
      ['StatusRequest', 'StatusResponse'],
      'read',
      async () => {
        const { revision, result } = await store().read(STATS, 'local');
        const { leader, term, commitIndex, appliedIndex, membership, id, failure } = group.status();
        const size = result.bytes + result.historyBytes;
        const alarm = isFull() ? `memberID:${numberOf(id)} alarm:NOSPACE ` : [];
        const errors = [leader === undefined ? 'etcdserver: no leader' : [], failure ?? [], alarm].flat();
        return {
          revision,
          answer: {
            version: ETCD_VERSION,
            dbSize: size,
            dbSizeInUse: size,
            errors,
            leader: leader === undefined ? 0 : numberOf(leader),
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
        if (action !== ALARM.get && callers.users.areEnabled) call.needs('admin');
        const type: number = request.alarm ?? ALARM.any;
        const isListed = action === ALARM.get && (type === ALARM.any || type === ALARM.noSpace) && isFull();
        const alarms = isListed ? [{ memberID: numberOf(group.status().id), alarm: ALARM.noSpace }] : [];
        return Promise.resolve({ revision: state().revision, answer: { alarms } });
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
    // Memory is freed when keys are deleted and history is compacted.
    method(
      ['Maintenance', 'Defragment'],
      '/v3/maintenance/defragment',
      ['DefragmentRequest', 'DefragmentResponse'],
      'admin',
      () => Promise.resolve({ revision: 0, answer: {} }),
    ),
    method(
      ['Maintenance', 'MoveLeader'],
      '/v3/maintenance/transfer-leadership',
      ['MoveLeaderRequest', 'MoveLeaderResponse'],
      'admin',
      async ({ targetID }: proto.MoveLeaderRequest.$Properties) => {
        const { role, membership } = group.status();
        if (role !== 'leader') throw refusal('notLeader');
        const target = membership.members.find(({ id }) => numberOf(id) === targetID);
        if (target === undefined || target.role === 'learner') throw refusal('badTransferee');
        await group.transferLeadership(target.id, { timeout: TRANSFER_MS });
        return { revision: 0, answer: {} };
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

function ownershipMethods({ state, store, views, changed }: EtcdSite): EtcdMethod[] {
  const site = ({ credential, gone, connection }: EtcdCall): QueueSite => ({
    connection,
    views,
    store: store(credential),
    ids: new LeaseIds(state, store(credential)),
    changed,
    gone,
  });
  return [
    method(['Lock', 'Lock'], '/v3/lock/lock', ['LockRequest', 'LockResponse'], 'write', (request, call) =>
      ownership.lock(site(call), request),
    ),
    method(['Lock', 'Unlock'], '/v3/lock/unlock', ['UnlockRequest', 'UnlockResponse'], 'write', (request, call) =>
      ownership.unlock(site(call), request),
    ),
    method(
      ['Election', 'Campaign'],
      '/v3/election/campaign',
      ['CampaignRequest', 'CampaignResponse'],
      'write',
      (request, call) => ownership.campaign(site(call), request),
    ),
    method(
      ['Election', 'Proclaim'],
      '/v3/election/proclaim',
      ['ProclaimRequest', 'ProclaimResponse'],
      'write',
      (request, call) => ownership.proclaim(site(call), request),
    ),
    method(
      ['Election', 'Leader'],
      '/v3/election/leader',
      ['LeaderRequest', 'LeaderResponse'],
      'read',
      (request, call) => new ShownLeases(state).answer(ownership.leader(site(call), request)),
    ),
    method(
      ['Election', 'Resign'],
      '/v3/election/resign',
      ['ResignRequest', 'ResignResponse'],
      'write',
      (request, call) => ownership.resign(site(call), request),
    ),
  ];
}
