import {
  type AdminCaller,
  adminCaller,
  adminMethod,
  type InspectedHost,
  type InspectedReplica,
  inspectHost,
} from '@lolraft/raft-client/internal';
import {
  groupId,
  GroupRemovedError,
  type GroupOptions,
  type MountedService,
  type NodeId,
  type RaftApp,
  type RaftHost,
  UnavailableError,
} from '@lolraft/raft-core';
import type { DirectoryClient } from '../client/directory-client.js';
import { directoryCodec } from '../directory/directory-app.js';
import type { ShardMap } from '../directory/shard-map.js';
import type { ShardApp } from '../group/shard-app.js';
import type { HostNote } from '../host/host-note.js';
import type { HostAgent } from '../host/host-agent.js';
import type { HostGenerations } from './generations.js';
import type { MapClaim } from './second-map.js';

const SERVICE = 'lol.sharding.v1.Recovery';

export interface HostState extends InspectedHost {
  readonly zone: string | undefined;
  /** The map id in the host's note. */
  readonly mapId: string | undefined;
  readonly knownHosts: HostNote['knownHosts'];
  readonly generations: HostGenerations;
  readonly addresses: readonly string[];
  /** The last map that the host has seen, and the map in its replica of the directory. */
  readonly maps: readonly ShardMap[];
  readonly replicas: readonly ReplicaState[];
  /** The groups of which the host stores a replica that does not run. */
  readonly stopped: readonly string[];
}

export interface ReplicaState extends InspectedReplica {
  /** The last move that the replica has applied. */
  readonly lastMove: number;
}

interface EmptyReplica {
  /** The minimum number of the replica. */
  readonly replica: number;
  /** The cluster version of the service, which the host's own groups may not show. */
  readonly clusterVersion?: number | undefined;
}

export interface ForceRequest {
  readonly group: string;
  /** The end of the surviving log, or a new, empty replica. */
  readonly from: Pick<ReplicaState, 'lastTerm' | 'lastIndex'> | EmptyReplica;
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

/** The host side of a recovery, which `recover` drives. */
export function recoveryService(deps: RecoveryDeps): MountedService {
  return {
    name: SERVICE,
    methods: {
      Inspect: adminMethod(() => inspect(deps)),
      Force: adminMethod((request: ForceRequest) => force(deps, request)),
      EnterGeneration: adminMethod((generation: number) => deps.running().note.enterGeneration(generation)),
      Learn: adminMethod(async (map: ShardMap) => {
        const { directory, agent, note } = deps.running();
        await agent.stopIfExcluded(map.generation);
        directory.learn(map);
        // The recovery may have put a replica on a new host. Without a note, no later one would exclude that host.
        if (!note.hasSeenMap && note.generations.inspectedFor.length > 0) await note.record(map);
      }),
      CompareMaps: adminMethod(async (claim: MapClaim) => {
        await deps.onClaim(claim);
        const { note, directory } = deps.running();
        // A host that has restarted has only its note, until it reaches the directory.
        const { id = note.mapId, epoch, lostMembers } = directory.known;
        // A later generation may have been recovered from a member that an earlier one declared lost.
        const isCurrent = !directory.isReplaced(directory.known);
        return { id, epoch, lostMembers: isCurrent ? lostMembers : undefined, generation: note.generation };
      }),
      RestoreCommand: adminMethod((group: string) =>
        Buffer.from(deps.shardApp(group)?.commandAfterRestore?.().payload ?? []).toString('base64'),
      ),
    },
  };
}

export const callRecovery: AdminCaller<Methods> = adminCaller(SERVICE, ['Force']);

async function inspect({ running, zone, shardApp, directoryApp }: RecoveryDeps): Promise<HostState> {
  const { host, directory, note } = running();
  const response = await directoryApp()?.query(directoryCodec.query.encode({}));
  const applied = response === undefined ? undefined : directoryCodec.answer.decode(response);
  const { mapId, knownHosts, generations, addresses } = note;
  const noted = { mapId, knownHosts, generations, addresses };
  const stopped = host.listGroups().flatMap(({ id }) => (host.groups.has(id) ? [] : [id]));
  const state = inspectHost(host);
  const replicas = state.replicas.map((each) => ({
    ...each,
    lastMove: shardApp(each.group)?.holdings.standing().last ?? 0,
  }));
  const maps = applied === undefined ? [directory.known] : [directory.known, applied];
  return { ...state, zone, ...noted, maps, replicas, stopped };
}

async function force(deps: RecoveryDeps, { group, from, term, removed, command }: ForceRequest): Promise<void> {
  const { host } = deps.running();
  const end = 'replica' in from ? await createEmpty(deps, group, from) : from;
  const commands = [Buffer.from(command, 'base64')];
  const recovery = { ...end, term, removed, commands };
  await host.recoverGroup(group, recovery);
}

/** Creates an empty replica, with a member id that the lost group has never had. */
async function createEmpty(
  { running, groupOptions }: RecoveryDeps,
  group: string,
  { replica: minReplica, clusterVersion = 0 }: EmptyReplica,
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
  // The store does not say which replica number it has had last, and that number may be far ahead.
  for (let replica = minReplica, step = 1; ; replica += step, step *= 2)
    try {
      await host.createGroup(group, { ...groupOptions(group), initial: 'existing', replica, clusterVersion });
      return { lastTerm: 0, lastIndex: 0 };
    } catch (error) {
      // An interrupted recovery has used this number.
      if (!(error instanceof GroupRemovedError)) throw error;
    }
}
