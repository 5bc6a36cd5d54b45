import { forwarded } from '@lolraft/raft-core/internal';
import type { DirectoryClientOptions } from '../client/directory-client.js';
import { addressesOf } from '../client/host-maps.js';
import type { ServiceHealth } from '../survey/health.js';
import { problemsOf, serviceLines } from './health-text.js';
import { ShardAdmin } from './shard-admin.js';

interface ShardsStatus {
  readonly addresses: readonly string[];
  readonly lines: readonly string[];
  readonly problems: readonly string[];
  readonly health: ServiceHealth;
}

/** @internal What the `status` of a command line shows of all shards. Undefined if the service has none. */
export async function shardsStatus(
  options: DirectoryClientOptions & { readonly group: string },
  table: (rows: string[][]) => string,
): Promise<ShardsStatus | undefined> {
  await using admin = new ShardAdmin(forwarded(options));
  const health = await admin.healthIfSharded();
  if (health === undefined) return undefined;
  const { map } = health;
  return {
    addresses: addressesOf(map, options.group),
    lines: serviceLines(map, health, table),
    problems: problemsOf(health),
    health,
  };
}
