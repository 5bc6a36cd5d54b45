// Runs a declared app on shards. It is a subpath so that other users of this package do not load `@lolraft/app`.

// Shards an app and runs it on a host.
export { shardApp, type ShardedApp } from './sharded-app.js';
export type { ShardKeys } from './shard-keys.js';
export type { ShardOptions } from './shard-options.js';
export { hostShardedApp, type HostedShardedApp } from './host-sharded-app.js';

// The client.
export { ShardedAppClient, type ShardedAppClientOptions } from './sharded-app-client.js';
