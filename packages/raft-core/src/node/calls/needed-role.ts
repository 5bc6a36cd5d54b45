import { grants, roleOf, type AccessRole } from '../../model/access.js';
import type { GroupId } from '../../model/ids.js';
import { findMethod } from '../../model/service-description.js';
import type { AnyRequest } from '../../model/service.js';
import type { MountedService } from '../../ports/mounted-service.js';
import type { RaftGroup } from '../group/group.js';

/**
 * The role that a request needs at this host. The app may require a higher role for certain calls.
 * @throws {RaftError} if the app rejects the payload as an invalid command.
 */
export function neededRole(
  request: AnyRequest,
  services: readonly MountedService[],
  groups: ReadonlyMap<GroupId, Pick<RaftGroup, 'roleOfCommand' | 'roleOfQuery'>>,
): AccessRole {
  const needed = roleOf(request, services);
  if (request.type === 'invoke' || request.type === 'invokeStream') {
    const method = findMethod(services, request, request.type === 'invoke' ? 'unary' : 'stream');
    return method?.roleOfRequest?.(request.payload) ?? needed;
  }
  if (request.type === 'query') return groups.get(request.group)?.roleOfQuery(request.payload) ?? needed;
  if (request.type !== 'write') return needed;
  // If the group is missing, the call itself reports that.
  const commandRole = groups.get(request.group)?.roleOfCommand(request.payload) ?? needed;
  return grants(commandRole, needed) ? commandRole : needed;
}
