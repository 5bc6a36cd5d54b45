import type { RaftClient } from '@lolraft/raft-client';
import {
  type Configuration,
  groupId,
  GroupRemovedError,
  type GroupOptions,
  type MountedService,
  type NodeId,
  type RaftApp,
  type RaftHost,
  UnavailableError,
  type UnaryMethod,
} from '@lolraft/raft-core';
import { hostOfReplica, replicaId } from '@lolraft/raft-core/internal';
import type { DirectoryClient } from '../client/directory-client.js';
import { directoryCodec } from '../directory/directory-app.js';
import type { ShardMap } from '../directory/shard-map.js';
import { RECOVERY_SINCE } from '../group/orders.js';
import type { ShardApp } from '../group/shard-app.js';
import type { HostNote } from '../host/host-note.js';
import type { HostAgent } from '../host/host-agent.js';
import type { HostGenerations } from './generations.js';
import type { MapClaim } from './second-map.js';

const SERVICE = 'lol.sharding.v1.Recovery';

/** A host's local state. Reading it needs no majority. */
export interface HostState {
  readonly id: string;
  readonly address: string;
  readonly store: string;
  readonly zone: string | undefined;
  /** The map id in the host's note. */
  readonly mapId: string | undefined;
  readonly knownHosts: HostNote['knownHosts'];
  readonly generations: HostGenerations;
  readonly addresses: readonly string[];
  /** The last map that the host has seen, and the map in its replica of the directory. */
  readonly maps: readonly ShardMap[];
  /** The hosts that are connected to it. */
  readonly peers: readonly string[];
  readonly replicas: readonly ReplicaState[];
  /** The groups of which it stores a replica that does not run. */
  readonly stopped: readonly string[];
}

export interface ReplicaState {
  readonly group: string;
  readonly id: NodeId;
  readonly term: number;
  readonly lastTerm: number;
  /** Also 0 if the replica has only its bootstrap backup, which says nothing about the group's current state. */
  readonly lastIndex: number;
  readonly configuration: Configuration;
  /** The code of the error with which it has stopped. */
  readonly failure: string | undefined;
  /** The last move that it has applied. */
  readonly lastMove: number;
}

export interface ForceRequest {
  readonly group: string;
  /** The end of the surviving log, or the minimum number of a new, empty replica. */
  readonly from: Pick<ReplicaState, 'lastTerm' | 'lastIndex'> | { readonly replica: number };
  readonly term: number;
  readonly removed: readonly NodeId[];
  /** The first command after the old log, in base64. */
  readonly command: string;
}

interface Methods {
  Inspect(request: null): HostState;
  Force(request: ForceRequest): null;
  EnterGeneration(generation: number): null;
  /** Sends a host the current map, so that it finds the directory. */
  Learn(request: ShardMap): null;
  /** Two hosts exchange the identities of the maps that they follow. */
  CompareMaps(request: MapClaim): Pick<ShardMap, 'id' | 'epoch' | 'lostMembers' | 'generation'>;
  /** The app's `commandAfterRestore` in base64; empty if it has none. */
  RestoreCommand(group: string): string;
}

export interface RecoveryDeps {
  /** @throws {UnavailableError} while the host starts. */
  readonly running: () => {
    readonly host: RaftHost;
    readonly directory: DirectoryClient;
    readonly note: HostNote;
    readonly agent: Pick<HostAgent, 'stopIfExcluded'>;
  };
  readonly onClaim: (claim: MapClaim) => Promise<void>;
  readonly groupOptions: (group: string) => GroupOptions;
  readonly zone: string | undefined;
  readonly shardApp: (group: string) => ShardApp | undefined;
  readonly directoryApp: () => Pick<RaftApp, 'query'> | undefined;
}

const encode = (value: unknown): Uint8Array => new TextEncoder().encode(JSON.stringify(value ?? null));
const decode = (bytes: Uint8Array): unknown => JSON.parse(new TextDecoder().decode(bytes));

/** The host side of a recovery, which `recover` drives. */
export function recoveryService(deps: RecoveryDeps): MountedService {
  const method = <T>(respond: (request: T) => unknown): UnaryMethod => ({
    kind: 'unary',
    role: 'admin',
    handle: async (request) => encode(await respond(decode(request) as T)),
  });
  return {
    name: SERVICE,
    methods: {
      Inspect: method(() => inspect(deps)),
      Force: method((request: ForceRequest) => force(deps, request)),
      EnterGeneration: method((generation: number) => deps.running().note.enterGeneration(generation)),
      Learn: method(async (map: ShardMap) => {
        const { directory, agent, note } = deps.running();
        await agent.stopIfExcluded(map.generation);
        directory.learn(map);
        // The recovery may have put a replica on a new host. Without a note, no later one would exclude that host.
        if (!note.hasSeenMap && note.generations.inspectedFor.length > 0) await note.record(map);
      }),
      CompareMaps: method(async (claim: MapClaim) => {
        await deps.onClaim(claim);
        const { note, directory } = deps.running();
        // A host that has restarted has only its note, until it reaches the directory.
        const { id = note.mapId, epoch, lostMembers } = directory.known;
        // A later generation may have been recovered from a member that an earlier one declared lost.
        const isCurrent = !directory.isReplaced(directory.known);
        return { id, epoch, lostMembers: isCurrent ? lostMembers : undefined, generation: note.generation };
      }),
      RestoreCommand: method((group: string) =>
        Buffer.from(deps.shardApp(group)?.commandAfterRestore?.().payload ?? []).toString('base64'),
      ),
    },
  };
}

export async function callRecovery<M extends keyof Methods>(
  client: Pick<RaftClient, 'call'>,
  address: string,
  method: M,
  request: Parameters<Methods[M]>[0],
  timeout: number,
): Promise<ReturnType<Methods[M]>> {
  const options = { node: address, timeout, idempotent: method !== 'Force' };
  return decode(await client.call(SERVICE, method, encode(request), options)) as ReturnType<Methods[M]>;
}

async function inspect({ running, zone, shardApp, directoryApp }: RecoveryDeps): Promise<HostState> {
  const { host, directory, note } = running();
  const response = await directoryApp()?.query(directoryCodec.query.encode({}));
  const applied = response === undefined ? undefined : directoryCodec.answer.decode(response);
  const { mapId, knownHosts, generations, addresses } = note;
  const noted = { mapId, knownHosts, generations, addresses };
  const stopped = host.listGroups().flatMap(({ id }) => (host.groups.has(id) ? [] : [id]));
  const groups = [...host.groups.values()];
  const working = groups.filter(({ failure }) => failure === undefined);
  const peers = working.flatMap(({ connectedPeers }) => connectedPeers.map(hostOfReplica));
  const replicas = groups.map((replica): ReplicaState => {
    const { id: group, failure, log, configuration } = replica;
    const { term } = replica.status();
    const end = replica.isBlank ? { lastTerm: 0, lastIndex: 0 } : { lastTerm: log.lastTerm, lastIndex: log.lastIndex };
    const lastMove = shardApp(group)?.holdings.standing().last ?? 0;
    return {
      group,
      id: replicaId(host.id, replica.replica),
      term,
      ...end,
      configuration,
      failure: failure?.code,
      lastMove,
    };
  });
  const maps = applied === undefined ? [directory.known] : [directory.known, applied];
  const { id, address, storeId: store } = host;
  return { id, address, store, zone, ...noted, maps, peers: [...new Set(peers)], replicas, stopped };
}

async function force(deps: RecoveryDeps, { group, from, term, removed, command }: ForceRequest): Promise<void> {
  const { host } = deps.running();
  const end = 'replica' in from ? await createEmpty(deps, group, from.replica) : from;
  const commands = [Buffer.from(command, 'base64')];
  const recovery = { ...end, term, removed, commands, clusterVersion: RECOVERY_SINCE };
  await host.recoverGroup(group, recovery, () => deps.groupOptions(group));
}

/** The replica gets a member id that the lost group has never had. */
async function createEmpty(
  { running, groupOptions }: RecoveryDeps,
  group: string,
  minReplica: number,
): Promise<Pick<ReplicaState, 'lastTerm' | 'lastIndex'>> {
  const { host } = running();
  if (host.listGroups().some(({ id }) => id === group)) {
    const present = host.groups.get(groupId(group));
    if (present === undefined || !present.isBlank)
      throw new UnavailableError(
        `${host.id} has data of group ${group}, which an empty group would replace`,
        'not_applied',
      );
    await host.removeGroup(group);
  }
  // The store does not say which number it has had last, and that may be far ahead.
  for (let replica = minReplica, step = 1; ; replica += step, step *= 2)
    try {
      await host.createGroup(group, { ...groupOptions(group), initial: 'existing', replica });
      return { lastTerm: 0, lastIndex: 0 };
    } catch (error) {
      // An interrupted recovery has used this number.
      if (!(error instanceof GroupRemovedError)) throw error;
    }
}
