import type { AccessRole, ServiceDescription } from '@lolraft/raft-core';
import { roleOf } from '@lolraft/raft-core/internal';
import type { AppWithHooks } from '../backup/app-hooks.js';
import { DIRECTORY } from '../directory/directory-app.js';
import { roleOfShardQuery, type ShardApp } from '../group/shard-app.js';
import type { RelayedRequest } from './messages.js';

/**
 * The role that a request needs at another host. All hosts have the same services, and all shards the same app.
 * @param apps The apps of this host's shards. Without one, only the other host knows the role of a command. It cannot
 * check a client that has no token, so such a client needs `admin`.
 * @param factory The app's factory. It knows the role of a query without a shard.
 * @throws {RaftError} for bytes that the app does not take for a command.
 */
export function relayedRole(
  { request, credential }: RelayedRequest,
  services: readonly ServiceDescription[],
  [app]: Iterable<ShardApp>,
  factory: Pick<AppWithHooks, 'roleOfQuery'>,
): AccessRole {
  if (request.type === 'query' && request.group !== DIRECTORY)
    return app?.roleOfQuery(request.payload) ?? roleOfShardQuery(factory, request.payload);
  if (request.type !== 'write') return roleOf(request, services);
  if (request.group === DIRECTORY) return 'admin';
  if (app === undefined) return credential === undefined ? 'admin' : 'write';
  return app.roleOfCommand(request.payload) === 'admin' ? 'admin' : 'write';
}
