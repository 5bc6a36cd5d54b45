import { grants, roleOf, type AccessRole } from '../model/access.js';
import type { GroupId } from '../model/ids.js';
import { findMethod } from '../model/service-description.js';
import type { AnyRequest } from '../model/service.js';
import type { MountedService } from '../ports/mounted-service.js';
import type { RaftGroup } from './group.js';

/**
 * The role that a request needs at this host: a command may need more than other writes.
 * @throws {RaftError} for bytes that the app does not take for a command.
 */
export function neededRole(
  request: AnyRequest,
  services: readonly MountedService[],
  groups: ReadonlyMap<GroupId, Pick<RaftGroup, 'roleOfCommand'>>,
): AccessRole {
  const needed = roleOf(request, services);
  if (request.type === 'invoke' || request.type === 'invokeStream') {
    const method = findMethod(services, request, request.type === 'invoke' ? 'unary' : 'stream');
    return method?.roleOfRequest?.(request.payload) ?? needed;
  }
  if (request.type !== 'write') return needed;
  // Where the group is not, the call itself says so.
  const ofCommand = groups.get(request.group)?.roleOfCommand(request.payload) ?? needed;
  return grants(ofCommand, needed) ? ofCommand : needed;
}
