/** Runs a declared app on shards. It is a subpath so that other users of this package do not load `@lolraft/app`. */
export { shardApp, type ShardedApp, type ShardKeys } from './sharded-app.js';
export { type HostedShardedApp, hostShardedApp } from './host-sharded-app.js';
export { ShardedAppClient, type ShardedAppClientOptions } from './sharded-app-client.js';
