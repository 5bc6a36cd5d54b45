import type { Answer } from '@lolraft/raft-client';
import { isTooLarge } from '../client/copy-piece.js';
import type { MapEdit } from '../directory/changes.js';
import { directoryCodec } from '../directory/directory-app.js';
import { type Amendment, amended, editsBetween } from '../directory/map-edits.js';
import type { ShardMap } from '../directory/shard-map.js';

/**
 * Changes the map of a directory with a majority from `before` to `after`, in as many entries as the edits need.
 * @returns The committed map.
 * @throws {AppError} with `appCode` `STALE` if the directory has another map than `before`, or gets one meanwhile.
 */
export async function amendMap(
  client: { write(command: Uint8Array): Promise<Answer> },
  before: ShardMap,
  after: ShardMap,
): Promise<ShardMap> {
  const { id, first, directory, replicas, moves, epoch } = after;
  const fields = { id, first, directory, replicas, moves };
  const all = editsBetween(before, after);
  const structural = all.filter((edit) => isStructural(edit, before));
  const edits = [...structural, ...all.filter((edit) => !isStructural(edit, before))];
  let map = before;
  let [least, size] = [structural.length, edits.length];
  for (;;) {
    const change: Amendment = { type: 'amend', expected: map.epoch, epoch, fields, edits: edits.slice(0, size) };
    try {
      const { value } = await client.write(directoryCodec.command.encode(change));
      // A node of 0.4.0 does not mark a refusal, so the response is decoded, which throws the refusal.
      directoryCodec.response.decode(value);
    } catch (error) {
      if (!isTooLarge(error) || size <= Math.max(least, 1)) throw error;
      size = Math.max(least, Math.ceil(size / 2));
      continue;
    }
    map = amended(map, change);
    edits.splice(0, size);
    if (edits.length === 0) return map;
    [least, size] = [0, Math.max(size, 1)];
  }
}

/**
 * Whether the edit must be in the first entry, which ends the moves and raises the epoch. Then each intermediate map
 * has all groups and hosts that it names. Other edits may wait: the groups stay halted, so a repeated recovery makes
 * them.
 */
function isStructural({ table, key, value }: MapEdit, before: ShardMap): boolean {
  if (table === 'shards') return true;
  if (table === 'lostMembers') return false;
  return value === undefined ? table === 'groups' : !Object.hasOwn(before[table], key);
}
