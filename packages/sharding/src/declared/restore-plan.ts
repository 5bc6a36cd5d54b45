import type { DeclaredApp } from '@lolraft/app';
import { type RestorePlan, Workers } from '@lolraft/app/internal';
import type { RestoreSource } from '@lolraft/raft-core';
import { openResource } from '@lolraft/raft-core/internal';
import { BackupReader } from '../backup/backup-format.js';
import { openShardState } from '../group/shard-snapshot.js';
import { createGroup } from './shard-group.js';

/**
 * What the code would do with a result of `joinShards`: the first conflict, or else the first change.
 * @throws {RaftError}
 */
export async function planOfBackup(app: DeclaredApp, converted: RestoreSource): Promise<RestorePlan | undefined> {
  // No function of the app runs here, so there is nothing to log.
  const { shard } = createGroup(app, { workers: new Workers(app), log: () => undefined });
  const { app: joined, backup } = await openShardState((await openResource(converted())).state);
  if (backup === undefined) return shard.restorePlan(joined);
  const plans: RestorePlan[] = [];
  for await (const { snapshot } of new BackupReader(backup).shards()) {
    const plan = await shard.restorePlan(snapshot.read());
    if (plan !== undefined) plans.push(plan);
  }
  return plans.find((plan) => 'conflict' in plan) ?? plans[0];
}
