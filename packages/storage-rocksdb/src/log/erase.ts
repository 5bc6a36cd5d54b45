import type { Database, Operation } from '../native/database.js';
import type { GroupLog } from './group-log.js';
import { ALL_KEYS, blockKey } from './keys.js';
import { readBlock } from './read.js';

const DELETES_PER_STEP = 4096;
/** Deletions of two unused keys, below and above those of all groups. Their table overlaps every table with entries. */
const SPAN: Operation[] = [Buffer.of(0, 0), Buffer.of(2)].map((key) => ({ type: 'del', key }));

/** The number of `deleteCompacted` calls after which the entries that are compacted now have no key. */
export function stepsToDelete({ garbage }: GroupLog): number {
  // Count one more key for the first block, which a compaction may turn into garbage meanwhile.
  return Math.ceil((garbage.length + 1) / DELETES_PER_STEP);
}

/** Deletes some compacted blocks, and the compacted start of the first block. No write may run meanwhile. */
export async function deleteCompacted(database: Database, log: GroupLog): Promise<void> {
  const { blocks, garbage, prefix, state } = log;
  const keys = garbage.take(prefix, DELETES_PER_STEP);
  if (keys.length > 0) await database.batch(keys.map((key) => ({ type: 'del', key })));
  if (state === undefined || blocks.length === 0 || blocks.first(0) >= state.firstIndex) return;
  const { bytes } = (await readBlock(database, log, 0)).slice(state.firstIndex, blocks.last(0));
  const key = blockKey(prefix, blocks.last(0), blocks.epoch(0));
  await database.batch([{ type: 'put', key, value: Buffer.from(bytes) }]);
  blocks.trimFirst(state.firstIndex, bytes.length);
  log.version++;
}

/** The bytes of the group's blocks. */
export function storedBytes({ blocks }: GroupLog): number {
  let bytes = 0;
  for (let position = 0; position < blocks.length; position++) bytes += blocks.bytes(position);
  return bytes;
}

/**
 * Replaces RocksDB's log and all its tables by files without deleted values.
 * @returns false if a flush or a compaction has failed, so that old files may remain.
 */
export async function rewriteFiles(database: Database, write: (batch: Operation[]) => Promise<void>): Promise<boolean> {
  const { backgroundErrors } = database;
  await database.scansEnded();
  await write(SPAN);
  // The first pass may only move a table to another level.
  for (let pass = 0; pass < 2; pass++) {
    await database.compact(ALL_KEYS.gte, ALL_KEYS.lt);
    if (database.backgroundErrors > backgroundErrors) return false;
    await write(SPAN);
    await database.scansEnded();
  }
  return true;
}
