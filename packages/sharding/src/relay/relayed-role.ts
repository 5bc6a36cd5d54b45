import { type AccessRole, type AnyRequest, roleOf, type ServiceDescription } from '@lolraft/raft-core';
import { DIRECTORY } from '../directory/directory-app.js';
import type { ShardApp } from '../group/shard-app.js';

/**
 * The role that a request needs at another host. All hosts have the same services, and all shards the same app.
 * @param apps Of the shards on this host. Without one, the role of a command is not known, so it needs `admin`.
 * @throws {RaftError} for bytes that the app does not take for a command.
 */
export function relayedRole(
  request: AnyRequest,
  services: readonly ServiceDescription[],
  [app]: Iterable<ShardApp>,
): AccessRole {
  if (request.type !== 'write') return roleOf(request, services);
  if (request.group === DIRECTORY || app === undefined) return 'admin';
  return app.roleOfCommand(request.payload) === 'admin' ? 'admin' : 'write';
}
