import {
  AppError,
  type CodedApp,
  CorruptionError,
  jsonCodec,
  requireClusterVersion,
  type StoredSnapshot,
  typedApp,
} from '@lolraft/raft-core';
import type { MapChange, MapChanged } from './changes.js';
import { BUSY, type ChangedMap, changeMap, REFUSED } from './change-map.js';
import { checkChange } from './check-change.js';
import { EMPTY_MAP, LAST_VERSION_SINCE, type ShardMap } from './shard-map.js';

/** The default name of the group that stores the shard map. */
export const DIRECTORY = 'directory';

/** A query for the map. The response is undefined if the map's epoch equals `unless`. */
export interface MapQuery {
  readonly unless?: number;
}

export const directoryCodec = jsonCodec<MapChange, MapChanged, MapQuery, ShardMap | undefined>();

/**
 * The state machine of the directory, whose state is the shard map.
 * @param initialMap The map of a new directory. It must be the same on each replica.
 * @param isNewService Whether this host is going to write the initial policy.
 */
export function directoryApp(
  initialMap: ShardMap = EMPTY_MAP,
  isNewService = (): boolean => false,
): CodedApp<MapChange, MapChanged, MapQuery, ShardMap | undefined> {
  return observedDirectoryApp(initialMap, isNewService);
}

/** @param onBootstrap Called if a build that also writes an initial policy has created the map. */
export function observedDirectoryApp(
  initialMap: ShardMap,
  isNewService: () => boolean,
  onBootstrap?: () => void,
): ReturnType<typeof directoryApp> {
  let map = initialMap;
  return typedApp(
    {
      apply: (change: MapChange) => {
        const changed = changeOrRefuse(map, change);
        // Stored by 0.1.0 to 0.4.0: a plain `found`, below cluster version 4. Such a service gets no initial policy.
        if (map.epoch === 0 && change.type === 'withStores' && change.change.type === 'found') onBootstrap?.();
        map = changed.map;
        return changed.result;
      },
      query: ({ unless }: MapQuery) => (unless === map.epoch ? undefined : map),
      install: async (snapshot) => {
        map = snapshot === undefined ? initialMap : await readMap(snapshot);
      },
      // A restored map may have its fields in another order.
      comparison: { snapshots: false },
      snapshot: () => {
        const view = map;
        return { read: () => [new TextEncoder().encode(JSON.stringify(view))] };
      },
      roleOfCommand: () => 'admin',
      validate: (change, { clusterVersion }) => {
        checkChange(change);
        if (change.type === 'lastVersion')
          requireClusterVersion(LAST_VERSION_SINCE, clusterVersion, 'the end of a log of calls');
        // The initial policy has no effect after another one, so an earlier change would reset all other settings.
        if (change.type === 'configure' && change.unlessSet !== true && map.policy === undefined && isNewService())
          throw new AppError(BUSY, 'the map of shards has no initial policy yet', { retryable: true });
      },
    },
    directoryCodec,
  );
}

// Stored by 0.1.0: malformed changes, at which its first builds stopped. No replica has applied one.
function changeOrRefuse(map: ShardMap, change: MapChange): ChangedMap {
  try {
    return changeMap(map, change);
  } catch (error) {
    if (error instanceof TypeError) throw new AppError(REFUSED, 'the change of the map is malformed');
    throw error;
  }
}

async function readMap(snapshot: StoredSnapshot): Promise<ShardMap> {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let text = '';
  try {
    for await (const piece of snapshot.read()) text += decoder.decode(piece, { stream: true });
    return JSON.parse(text + decoder.decode()) as ShardMap;
  } catch (error) {
    if (error instanceof TypeError || error instanceof SyntaxError)
      throw new CorruptionError('the snapshot of the map of shards is damaged', error);
    throw error;
  }
}
