import {
  type CodedApp,
  CorruptionError,
  InvalidArgumentError,
  jsonCodec,
  requireClusterVersion,
  type StoredSnapshot,
  typedApp,
} from '@lolraft/raft-core';
import type { MapChange, MapChanged } from './changes.js';
import { changeMap } from './change-map.js';
import { EMPTY_MAP, type ShardMap } from './shard-map.js';

/** Group of the map of shards, by default. */
export const DIRECTORY = 'directory';

/** The cluster version of the directory since which the map has the stores of hosts. */
export const STORES_SINCE = 4;

/** Asks for the map. If it is of this epoch still, the answer is undefined. */
export interface MapQuery {
  readonly unless?: number;
}

export const directoryCodec = jsonCodec<MapChange, MapChanged, MapQuery, ShardMap | undefined>();

const TYPES: ReadonlySet<unknown> = new Set<MapChange['type']>([
  ...(['found', 'host', 'drain', 'forget', 'move', 'place', 'step', 'placed', 'remove', 'withStores'] as const),
]);

/**
 * The state machine of the directory: the map of shards, changed by one command at a time.
 * @param beginning what a new directory has; the same on each replica.
 */
export function directoryApp(
  beginning: ShardMap = EMPTY_MAP,
): CodedApp<MapChange, MapChanged, MapQuery, ShardMap | undefined> {
  let map = beginning;
  return typedApp(
    {
      apply: (change: MapChange) => {
        const changed = changeMap(map, change);
        map = changed.map;
        return changed.result;
      },
      query: ({ unless }: MapQuery) => (unless === map.epoch ? undefined : map),
      install: async (snapshot) => {
        map = snapshot === undefined ? beginning : await readMap(snapshot);
      },
      snapshot: () => {
        const view = map;
        return { read: () => [new TextEncoder().encode(JSON.stringify(view))] };
      },
      roleOfCommand: () => 'admin',
      validate: (change, { clusterVersion }) => {
        if (!isKnown(change))
          throw new InvalidArgumentError(`there is no change of the map like ${JSON.stringify(change).slice(0, 100)}`);
        if (change.type === 'withStores') requireClusterVersion(STORES_SINCE, clusterVersion, 'the store of a host');
      },
    },
    directoryCodec,
  );
}

/** A change comes as JSON from a client. One that `changeMap` cannot read would stop every replica. */
function isKnown(change: MapChange): boolean {
  if (change.type !== 'withStores') return TYPES.has(change.type);
  const { change: inner, stores } = change as { change?: { type?: unknown } | null; stores?: unknown };
  if (inner?.type !== 'found' && inner?.type !== 'host') return false;
  return typeof stores === 'object' && stores !== null && Object.values(stores).every((id) => typeof id === 'string');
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
