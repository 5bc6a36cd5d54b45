import { randomBytes } from 'node:crypto';
import { lstat, mkdir, rm } from 'node:fs/promises';
import path from 'node:path';
import { SCHEMES } from '@lolraft/cli/internal';
import { existingFormat } from '@lolraft/data-directory';
import { writeOrigin } from '@lolraft/node/internal';
import {
  type ClusterId,
  clusterId,
  type Configuration,
  CorruptionError,
  EntryBatch,
  EntryKind,
  type GroupId,
  InvalidArgumentError,
  type Member,
  type NodeId,
  type SnapshotRecord,
  type SnapshotStore,
  type StoreId,
  systemClock,
} from '@lolraft/raft-core';
import {
  hostOfReplica,
  isCheckpoint,
  openSnapshotBytes,
  replicaId,
  resolveMember,
  storedMemberName,
  errorMessage,
  BUILD_VERSIONS,
  checkVersion,
  decodeConfiguration,
  encodeConfiguration,
  withAppVersion,
  findMember,
  importSnapshot,
  isBlank,
  MAX_REMOVED,
  membersOf,
  tagged,
  termAfterRecovery,
  validateConfiguration,
} from '@lolraft/raft-core/internal';
import { syncDirectory } from '@lolraft/storage-kit';
import { rename } from '@lolraft/storage-kit/internal';
import { checkMemberAddress } from '@lolraft/transport-kit/internal';
import { forkEntries, type RecoveredShards, survivingShards } from './recovered-shards.js';
import { type ShownGroup, shownGroup } from '../replicas.js';
import { checkStateFiles, copyStateFiles } from './state-files.js';
import { type MissingEntries, openDamagedSurvivor, openSurvivor, type SurvivingGroup } from './survivor.js';
import { type ArchiveOptions, checkArchive, identityOf } from './survivor-archive.js';

/** A member of the recovered cluster. All but the survivor start as learners, since they have no data. */
export interface RecoveredMember {
  readonly id: NodeId;
  readonly address: string;
}

export interface RecoveryPaths {
  /** The data directory of the survivor; only read. */
  readonly from: string;
  /** Accept a damaged directory, and keep everything before the first damaged entry. Default: false. */
  readonly isDamaged?: boolean;
  /** If set, the survivor is first compared with its archive. */
  readonly archive?: ArchiveOptions;
  /** The data directory to create. */
  readonly into: string;
  /** The survivor's snapshot store, if known. */
  readonly snapshots: SnapshotStore | undefined;
  /** Opens the snapshot store of the recovered node, whose directory is currently `at`. */
  openSnapshots(at: string): SnapshotStore;
}

export interface RecoveredGroup extends ShownGroup {
  /** The last entry that was kept. */
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly configuration: Configuration;
}

export interface Recovered {
  readonly cluster: ClusterId;
  readonly formerCluster: ClusterId;
  readonly node: NodeId;
  readonly store: StoreId;
  readonly groups: readonly RecoveredGroup[];
  /** Entries that were lost to damage, and are not in the new cluster. */
  readonly missing: readonly MissingEntries[];
  /** Descriptions of other damage. */
  readonly problems: readonly string[];
  /** How much of a sharded service was recovered. Undefined if the directory is not of a service with shards. */
  readonly shards?: RecoveredShards | undefined;
}

/**
 * Creates the data directory of a new cluster from that of one survivor. It gets a new cluster id and store id, so it
 * cannot be mistaken for the old node. The entire log is kept, and is committed when the node starts. Every
 * configuration in it gets the new members, but keeps its other fields, because they decide how later entries are
 * applied (for example, when sessions expire). `into` appears only when it is complete.
 *
 * @param members Must include the survivor. Default: only the survivor.
 * @throws {InvalidArgumentError} if `into` exists, or the members are invalid.
 * @throws the errors of `open` of the survivor's storage, whose format the new directory has too.
 */
export async function recover(
  paths: RecoveryPaths,
  members: readonly RecoveredMember[] | undefined,
): Promise<Recovered> {
  const into = path.resolve(paths.into);
  await refuseExisting(into);
  const draft = `${into}.unfinished-${randomBytes(4).toString('hex')}`;
  if (paths.isDamaged === true) await mkdir(path.dirname(into), { recursive: true });
  const format = await existingFormat(paths.from);
  const survivor =
    paths.isDamaged === true
      ? await openDamagedSurvivor(format, paths.from, `${draft}-copy`)
      : await openSurvivor(format, paths.from);
  try {
    const { node, cluster: formerCluster } = survivor.identity;
    const { map, replicas = survivor.groups, shards } = (await survivingShards(survivor, paths.snapshots)) ?? {};
    const memberIn = (group: GroupId): NodeId => replicaId(node, shownGroup(group).replica ?? 0);
    // The log of a replica that is still catching up does not name its host yet.
    const [known] = replicas.flatMap(({ group, configuration }) => findMember(configuration, memberIn(group)) ?? []);
    const named = members ?? (shards && known && [{ id: node, address: known.address }]);
    // Validate before anything is written.
    const warnings = await checkStateFiles(paths, replicas, survivor.missing);
    for (const { group, configuration } of replicas)
      recoveredConfiguration(configuration, memberIn(group), named, undefined);
    const former = identityOf(formerCluster, replicas, shards !== undefined);
    if (paths.archive !== undefined) await checkArchive(paths.from, former, replicas, paths.archive);
    await mkdir(path.dirname(into), { recursive: true });
    const cluster = clusterId(randomBytes(16).toString('hex'));
    const target = await format.open(draft);
    const snapshots = paths.openSnapshots(draft);
    try {
      const { store } = await target.load();
      await target.bind({ cluster, node });
      const configurationOf = ({ group, configuration }: SurvivingGroup): Configuration =>
        recoveredConfiguration(configuration, memberIn(group), named, store);
      const groups = new Map(replicas.map((each) => [shownGroup(each.group).group as string, configurationOf(each)]));
      const address = [...groups.values()][0]?.voters[0]?.address ?? '';
      // Without a map, the names of the groups are no proof that their apps take the orders of shards.
      const lastEntries = map && map.epoch > 0 ? forkEntries(map, { id: node, address, store, groups }) : undefined;
      const recovered: RecoveredGroup[] = [];
      for (const surviving of replicas) {
        const { group, snapshot, term, lastIndex, lastTerm } = surviving;
        const configuration = configurationOf(surviving);
        const owner = { cluster, group: shownGroup(group).group, node: storedMemberName(memberIn(group)), store };
        const first = withSettingsOf(configuration, snapshot.configuration);
        const record = await copySnapshot(snapshot, first, owner, paths.snapshots, snapshots);
        // The survivor's vote was for a candidate of another cluster.
        const hardState = { term: termAfterRecovery(term, Date.now()), votedFor: undefined };
        await target.write([{ group, snapshot: record, hardState }]);
        let { time } = snapshot;
        for await (const batch of survivor.entries(surviving)) {
          await target.write([{ group, entries: withMembers(batch, configuration) }]);
          time = batch.time(batch.lastIndex);
        }
        const last = lastEntries?.get(owner.group);
        if (last !== undefined)
          await target.write([{ group, entries: [EntryBatch.pack(lastIndex + 1, Math.max(lastTerm, 1), time, last)] }]);
        recovered.push({ ...shownGroup(group), lastIndex, lastTerm, configuration });
      }
      await target.close();
      const hasCheckpoints = replicas.some(({ snapshot }) => isCheckpoint(snapshot));
      await copyStateFiles(paths.from, draft, hasCheckpoints);
      // Without a replica of the directory of shards, the parent may be of any era.
      const { term = Number.MAX_SAFE_INTEGER, stores } = former;
      await writeOrigin(draft, { cluster: formerCluster, term, stores });
      await rename(draft, into);
      await syncDirectory(path.dirname(into));
      const problems = [...survivor.problems, ...warnings];
      const missing = survivor.missing.map((each) => ({ ...each, ...shownGroup(each.group) }));
      return { cluster, formerCluster, node, store, groups: recovered, missing, problems, shards };
    } finally {
      await target.close();
      await snapshots.close();
    }
  } catch (error) {
    await rm(draft, { recursive: true, force: true });
    throw error;
  } finally {
    await survivor.close();
  }
}

async function refuseExisting(into: string): Promise<void> {
  const found = await lstat(into).catch((error: unknown) => {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined;
    throw new InvalidArgumentError(`${into} cannot be made: ${errorMessage(error)}`);
  });
  if (found !== undefined) throw new InvalidArgumentError(`${into} already exists: name a new directory`);
}

/** Makes the survivor the only voter, and marks unlisted former members as removed. @throws {InvalidArgumentError} */
function recoveredConfiguration(
  former: Configuration,
  node: NodeId,
  members: readonly RecoveredMember[] | undefined,
  store: StoreId | undefined,
): Configuration {
  if (isBlank(former))
    throw new InvalidArgumentError(`${node} has never received data from its cluster: recover from another member`);
  const known = findMember(former, node);
  // A host keeps the member id that it has in this group.
  const idOn = (host: NodeId): NodeId => (host === hostOfReplica(node) ? node : resolveMember(membersOf(former), host));
  const named =
    members?.map(({ id, address }) => ({ id: idOn(id), address })) ??
    (known === undefined ? [] : [{ id: node, address: known.address }]);
  const self = named.find(({ id }) => id === node);
  if (self === undefined)
    throw new InvalidArgumentError(
      `${node}, whose data directory it is, must be among the members: name it with its address`,
    );
  const duplicate = named.find(({ id }, i) => named.findIndex((each) => each.id === id) !== i);
  if (duplicate !== undefined) throw new InvalidArgumentError(`${duplicate.id} is named twice`);
  // A custom transport has its own address format, which cannot be checked.
  if (SCHEMES.some((scheme) => known?.address.startsWith(`${scheme}://`) === true))
    for (const { address } of members ?? []) checkMemberAddress(address, SCHEMES);
  checkVersion(former.clusterVersion, BUILD_VERSIONS);
  const removed = former.removed ?? [];
  const gone = membersOf(former).flatMap(({ id }) => (named.some((each) => each.id === id) ? [] : id));
  const reused = named.find(({ id }) => removed.includes(id));
  if (reused !== undefined)
    throw new InvalidArgumentError(
      `${reused.id} was removed from the cluster: name another one, or add it after the recovery`,
    );
  const all = [...removed, ...gone].slice(-MAX_REMOVED);
  const learners: Member[] = named.filter(({ id }) => id !== node).map(({ id, address }) => ({ id, address }));
  return validateConfiguration({
    voters: [{ ...self, ...(store === undefined ? undefined : { store }) }],
    outgoing: [],
    learners,
    ...(all.length === 0 ? undefined : { removed: all }),
    ...(former.removals && { removals: former.removals }),
    ...(former.tokens && { tokens: former.tokens }),
    clusterVersion: former.clusterVersion,
    ...(former.appVersion !== undefined && { appVersion: former.appVersion }),
    ...(former.settings === undefined ? undefined : { settings: former.settings }),
  });
}

/**
 * Copies the survivor's snapshot to the new owner, with the new configuration. It is the base of the recovered log.
 */
async function copySnapshot(
  record: SnapshotRecord,
  configuration: Configuration,
  owner: Parameters<typeof importSnapshot>[2],
  from: SnapshotStore | undefined,
  to: SnapshotStore,
): Promise<SnapshotRecord> {
  const snapshot = tagged(record);
  if (snapshot === undefined) return { ...record, configuration, configurationIndex: 0 };
  if (from === undefined)
    throw new InvalidArgumentError(
      `the log of group ${owner.group} begins with a snapshot at ${record.index}: ` +
        'name the folder or bucket with --snapshots',
    );
  const source = (): AsyncIterable<Uint8Array> => openSnapshotBytes(from, snapshot.tag);
  const copied = await importSnapshot(to, systemClock(), owner, configuration, source, { allowsCheckpoint: true });
  if (copied.index === record.index && copied.term === record.term) return copied;
  throw new CorruptionError(
    `the snapshot of group ${owner.group} is that at ${copied.index} of term ${copied.term}, ` +
      `and not that at ${record.index} of term ${record.term}`,
  );
}

/** The members of the first configuration, with the settings and versions of the second. */
function withSettingsOf(
  { settings: _, appVersion: _later, ...members }: Configuration,
  { clusterVersion, appVersion, settings }: Configuration,
): Configuration {
  return withAppVersion({ ...members, clusterVersion, ...(settings && { settings }) }, appVersion);
}

/** The same entries, in which each configuration has the members of `configuration`. */
function withMembers(batch: EntryBatch, configuration: Configuration): EntryBatch[] {
  const pieces: EntryBatch[] = [];
  let next = batch.firstIndex;
  for (let index = batch.firstIndex; index <= batch.lastIndex; index++) {
    if (batch.kind(index) !== EntryKind.Configuration) continue;
    if (index > next) pieces.push(batch.slice(next, index - 1));
    const payload = encodeConfiguration(withSettingsOf(configuration, decodeConfiguration(batch.payload(index))));
    const proposal = { kind: EntryKind.Configuration, session: 0, sequence: 0, payload };
    pieces.push(EntryBatch.pack(index, batch.term(index), batch.time(index), [proposal]));
    next = index + 1;
  }
  if (next <= batch.lastIndex) pieces.push(batch.slice(next));
  return pieces;
}
