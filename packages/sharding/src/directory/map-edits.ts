import type { MapEdit, ReconcilerChange } from './changes.js';
import type { ShardMap } from './shard-map.js';

export type Amendment = Extract<ReconcilerChange, { type: 'amend' }>;

/** The map after an amendment. */
export function amended(map: ShardMap, { epoch, fields, edits }: Amendment): ShardMap {
  const hosts = new Map(Object.entries(map.hosts));
  const groups = new Map(Object.entries(map.groups));
  const lostMembers = new Map(Object.entries(map.lostMembers ?? {}));
  const shards = shardTable(map);
  const tables: Record<MapEdit['table'], Map<string, unknown>> = { hosts, groups, lostMembers, shards };
  for (const { table, key, value } of edits)
    if (value === undefined) tables[table].delete(key);
    else tables[table].set(key, value);
  const { id = map.id, first, directory = map.directory, replicas, moves } = fields;
  return {
    ...map,
    id,
    first,
    directory,
    replicas,
    moves,
    epoch: Math.max(map.epoch + 1, epoch),
    hosts: Object.fromEntries(hosts),
    groups: Object.fromEntries(groups),
    lostMembers: Object.fromEntries(lostMembers),
    shards: [...shards].map(([from, group]) => ({ from, group })).sort((a, b) => (a.from < b.from ? -1 : 1)),
  };
}

/** The edits that turn `before` into `after`. */
export function editsBetween(before: ShardMap, after: ShardMap): MapEdit[] {
  const changed = <T>(tableOf: (map: ShardMap) => Iterable<readonly [string, T]>): { key: string; value?: T }[] => {
    const [old, next] = [new Map(tableOf(before)), new Map(tableOf(after))];
    return [
      ...[...next]
        .filter(([key, value]) => JSON.stringify(value) !== JSON.stringify(old.get(key)))
        .map(([key, value]) => ({ key, value })),
      ...[...old.keys()].filter((key) => !next.has(key)).map((key) => ({ key })),
    ];
  };
  return [
    ...changed(shardTable).map((edit) => ({ table: 'shards' as const, ...edit })),
    ...changed((map) => Object.entries(map.groups)).map((edit) => ({ table: 'groups' as const, ...edit })),
    ...changed((map) => Object.entries(map.lostMembers ?? {})).map((edit) => ({
      table: 'lostMembers' as const,
      ...edit,
    })),
    ...changed((map) => Object.entries(map.hosts)).map((edit) => ({ table: 'hosts' as const, ...edit })),
  ];
}

function shardTable({ shards }: ShardMap): Map<string, string> {
  return new Map(shards.map(({ from, group }) => [from, group]));
}
