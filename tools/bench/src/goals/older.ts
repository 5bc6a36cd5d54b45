// The loads in which this build is compared with an older one.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { errorMessage } from '@lolraft/raft-core/internal';
import { buildCommit, UsageError } from '@lolraft/tool-process-kit';
import { type Side, targetSide } from '../load/pairs.js';
import type { BenchOptions } from '../options.js';
import { moduleSide } from './module-side.js';

interface OlderLoad {
  readonly name: string;
  readonly sides: readonly [own: Side, older: Side];
  readonly load: Partial<BenchOptions>;
}

/** Resolves with the folder of `--against`, and builds it first if it is a commit. */
export async function olderCheckout(against: string): Promise<string> {
  if (existsSync(path.join(against, 'packages/lolraft/dist'))) return path.resolve(against);
  return buildCommit(against).catch((error: unknown) => {
    throw new UsageError(`--against must be a commit or a built checkout: ${errorMessage(error)}`);
  });
}

export function olderLoads(checkout: string): OlderLoad[] {
  const app = (module: string): [Side, Side] => [moduleSide(module), moduleSide(module, checkout)];
  const own = targetSide('kvs');
  const older: Side = (options, defer) => own({ ...options, kvs: path.join(checkout, 'apps/kvs/bin/kvs.cjs') }, defer);
  const [many, both] = [{ concurrency: [256] }, { concurrency: [256, 1] }];
  return [
    { name: 'realistic app', sides: app('shop-changes'), load: both },
    { name: 'realistic app with its defaults', sides: app('shop'), load: many },
    { name: 'app with strings', sides: app('strings'), load: many },
    { name: 'app on four shards', sides: app('strings-sharded'), load: { ...many, snapshots: 0 } },
    { name: 'reads of an app', sides: app('one-row'), load: { ...both, snapshots: 0 } },
    { name: 'shop on SQLite', sides: app('shop-sqlite'), load: many },
    { name: 'upsert on SQLite with its defaults', sides: app('sql'), load: many },
    { name: 'writes of kvs', sides: [own, older], load: both },
    { name: 'reads of kvs', sides: [own, older], load: { ...many, reads: 1, snapshots: 0 } },
  ];
}
