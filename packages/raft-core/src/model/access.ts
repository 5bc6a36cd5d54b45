import { findDuplex, findMethod, type MethodRole, type ServiceDescription } from './service-description.js';
import type { AnyRequest, ServiceRequest } from './service.js';

/**
 * A caller's permissions. Each role includes the previous ones:
 * - `read`: read the app's data and the status of nodes.
 * - `write`: change the app's data.
 * - `admin`: reconfigure the cluster and copy all its data.
 */
export type AccessRole = MethodRole;

export const ACCESS_ROLES: readonly AccessRole[] = ['read', 'write', 'admin'];

/** Whether `role` includes `needed`. */
export function grants(role: AccessRole, needed: AccessRole): boolean {
  return ACCESS_ROLES.indexOf(role) >= ACCESS_ROLES.indexOf(needed);
}

/**
 * The role that a request requires. The switch is exhaustive, so a new request type must be added here.
 * @param services The app's services, whose methods declare their roles. An unknown method requires `admin`.
 */
export function roleOf(request: AnyRequest, services: readonly ServiceDescription[] = []): AccessRole {
  switch (request.type) {
    case 'query':
    case 'status':
    case 'watchStatus':
      return 'read';
    case 'write':
    case 'session':
      return 'write';
    case 'takeSnapshot':
    case 'readSnapshot':
    case 'changeMembership':
    case 'transferLeadership':
    case 'raiseClusterVersion':
      return 'admin';
    case 'tune':
      // Without settings, the request only reads the current values.
      return request.settings.size === 0 ? 'read' : 'admin';
    case 'invoke':
      return findMethod(services, request, 'unary')?.role ?? 'admin';
    case 'invokeStream':
      return findMethod(services, request, 'stream')?.role ?? 'admin';
    case 'invokeDuplex':
      return findDuplex(services, request)?.role ?? 'admin';
  }
}

/** The requests that a node forwards to the leader, after checking the caller's role. */
const FORWARDABLE: ReadonlySet<string> = new Set<ServiceRequest['type']>([
  'write',
  'session',
  'changeMembership',
  'transferLeadership',
]);

/** Whether a node may forward this request on behalf of a caller. */
export function isForwardable({ type }: AnyRequest): boolean {
  return FORWARDABLE.has(type);
}
