import { loadavg } from 'node:os';
import type { BenchOptions } from '../options.js';
import { significant } from '../report/table.js';
import { measureRepair, type Repair } from '../shards/repair.js';
import { ShardedStore } from '../shards/sharded-store.js';
import { measureSplit, type Split } from '../shards/split.js';
import { print, printTable, logProgress } from './output.js';

const DEFAULT_SHARDS = 64;
/** A node may hold the shard and the copy of its half at once. This is a multiple of the shard's size. */
const QUOTA_FACTOR = 4;

/** `--split` and `--repair`. With both, they use one store, in this order. */
export async function shards(options: BenchOptions): Promise<void> {
  const count = options.repair ?? DEFAULT_SHARDS;
  const quota = options.split === undefined ? undefined : Math.max(2 ** 28, QUOTA_FACTOR * options.split * 1e6);
  logProgress(`starting five nodes with ${count} shards`);
  const store = await ShardedStore.start(options, count, quota);
  let split: Split | undefined;
  let repair: Repair | undefined;
  try {
    if (options.split !== undefined) {
      logProgress(`splitting a shard of ${options.split} MB`);
      split = await measureSplit(store, options.split);
    }
    if (options.repair !== undefined) {
      logProgress('killing a node');
      repair = await measureRepair(store, options);
    }
  } finally {
    await store.stop();
  }
  const [load = 0] = loadavg();
  if (options.json) print(JSON.stringify({ split, repair, load }, undefined, 2));
  else {
    const rows = [...(split ? splitRows(split) : []), ...(repair ? repairRows(repair) : [])];
    printTable(['', `${count} shards`], rows);
  }
}

const seconds = (milliseconds: number): string => significant(milliseconds / 1_000);

function splitRows({ duration, writes, before, staying, moving }: Split): string[][] {
  return [
    ['seconds for the split', seconds(duration)],
    ['writes meanwhile', String(writes)],
    ['longest write to a key that moves, in seconds', seconds(moving)],
    ['to a key that stays', seconds(staying)],
    ['before the split', seconds(before)],
  ];
}

function repairRows({ replicas, replaceAfter, begun, replicated }: Repair): string[][] {
  return [
    ['replicas of the dead node', String(replicas)],
    ['seconds from its death to the first placement', seconds(begun)],
    ['to full replication', seconds(replicated)],
    ['of these, replaceAfter', seconds(replaceAfter)],
    ['without replaceAfter', seconds(replicated - replaceAfter)],
  ];
}
