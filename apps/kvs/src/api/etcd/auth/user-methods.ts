import { scalars } from '@lolraft/proto-kit/internal';
import type { AccessRole } from '@lolraft/raft-core';
import { randomBytes } from 'node:crypto';
import { keyBytes, toKey } from '../../../machine/tree/keys.js';
import type { Permission } from '../../../machine/users/permissions.js';
import type { UserChange } from '../../../machine/users/user-change.js';
import { ROOT, type Users } from '../../../machine/users/users.js';
import type { Authenticator } from './authenticator.js';
import type { EtcdCall, EtcdMethod, Handler } from '../contract.js';
import { etcdError } from '../errors.js';
import { type MessageName, method } from '../methods/method.js';
import { proto } from '../wire.js';

const { Type } = proto.Permission;

const ACCESS: Readonly<Record<proto.Permission.Type, Permission['access']>> = {
  [Type.READ]: 'read',
  [Type.WRITE]: 'write',
  [Type.READWRITE]: 'readwrite',
};
const TYPE_OF = { read: Type.READ, write: Type.WRITE, readwrite: Type.READWRITE } as const;

const SECRET_BYTES = 32;

/** The permission of the role `root`, regardless of its grants. */
const EVERYTHING: Permission = { access: 'readwrite', key: '', rangeEnd: '\0' };

/** The prefix of a message name of this service, such as `AuthUserAdd` for `AuthUserAddRequest`. */
type Stem<N = MessageName> = N extends `Auth${infer S}Request` ? `Auth${S}` : never;

/** The methods of the service Auth. Managing users needs the role `admin`, or root once users are enabled. */
export function userMethods(callers: Authenticator, revisionOf: () => number): EtcdMethod[] {
  const authMethod = <Q extends object, A extends object>(
    stem: Stem,
    path: string,
    role: AccessRole | undefined,
    handle: Handler<Q, A>,
  ): EtcdMethod => {
    const name = stem.replace(/^Auth(?=User|Role)/, '');
    return method(['Auth', name], `/v3/auth/${path}`, [`${stem}Request`, `${stem}Response`], role, handle);
  };
  const writeMethod = <Q extends object>(
    stem: Stem,
    path: string,
    changeOf: (request: Q) => UserChange | Promise<UserChange>,
  ): EtcdMethod =>
    authMethod(stem, path, 'admin', async (request: Q, { credential }) => {
      const revision = await callers.change(credential, await changeOf(request));
      return { revision, body: {} };
    });
  /** A method that reads the users after this node has caught up with the leader. */
  const readMethod = <Q extends object, A extends object>(
    stem: Stem,
    path: string,
    role: AccessRole,
    responseOf: (users: Users, request: Q, call: EtcdCall) => A,
  ): EtcdMethod =>
    authMethod(stem, path, role, async (request: Q, call) => {
      const revision = await callers.catchUp();
      return { revision, body: responseOf(callers.users, request, call) };
    });
  /** A user other than root may read only itself and its own roles. @throws {EtcdError} */
  const checkOwn = (users: Users, { credential }: EtcdCall, isOwn: (user: string) => boolean): void => {
    if (!users.areEnabled) return;
    const user = callers.userOf(credential);
    if (!users.isRoot(user) && !isOwn(user)) throw etcdError('permissionDenied');
  };
  return [
    writeMethod('AuthEnable', 'enable', () => ({
      type: 'enable',
      secret: randomBytes(SECRET_BYTES).toString('base64'),
    })),
    writeMethod('AuthDisable', 'disable', () => ({ type: 'disable' })),
    authMethod('AuthStatus', 'status', undefined, () => {
      const { requiresAuthentication: enabled, users } = callers;
      return Promise.resolve({ revision: revisionOf(), body: { enabled, authRevision: users.revision } });
    }),
    authMethod(
      'Authenticate',
      'authenticate',
      undefined,
      async ({ name, password }: proto.AuthenticateRequest.$Properties, call) => {
        const token = await call.logIn(name ?? '', password ?? '');
        return { revision: revisionOf(), body: { token } };
      },
    ),
    writeMethod('AuthUserAdd', 'user/add', async (request: proto.AuthUserAddRequest.$Properties) => {
      const { name: user, password } = scalars(request);
      const hasNone = request.options?.no_password === true;
      return { type: 'addUser', user, password: hasNone ? null : await hashOf(callers, password) };
    }),
    writeMethod('AuthUserDelete', 'user/delete', (request: proto.AuthUserDeleteRequest.$Properties) => ({
      type: 'deleteUser',
      user: scalars(request).name,
    })),
    writeMethod(
      'AuthUserChangePassword',
      'user/changepw',
      async (request: proto.AuthUserChangePasswordRequest.$Properties) => {
        const { name: user, password } = scalars(request);
        return { type: 'changePassword', user, password: await hashOf(callers, password) };
      },
    ),
    writeMethod('AuthUserGrantRole', 'user/grant', (request: proto.AuthUserGrantRoleRequest.$Properties) => {
      const { user, role } = scalars(request);
      return { type: 'grantRole', user, role };
    }),
    writeMethod('AuthUserRevokeRole', 'user/revoke', (request: proto.AuthUserRevokeRoleRequest.$Properties) => {
      const { name: user, role } = scalars(request);
      return { type: 'revokeRole', user, role };
    }),
    writeMethod('AuthRoleAdd', 'role/add', (request: proto.AuthRoleAddRequest.$Properties) => ({
      type: 'addRole',
      role: scalars(request).name,
    })),
    writeMethod('AuthRoleDelete', 'role/delete', (request: proto.AuthRoleDeleteRequest.$Properties) => ({
      type: 'deleteRole',
      role: scalars(request).role,
    })),
    writeMethod(
      'AuthRoleGrantPermission',
      'role/grant',
      ({ name, perm }: proto.AuthRoleGrantPermissionRequest.$Properties) => {
        if (!perm) throw etcdError('permissionNotGiven');
        const { permType, key, range_end } = scalars(perm);
        const permission = { access: ACCESS[permType], key: toKey(key), rangeEnd: toKey(range_end) };
        if (!coversKeys(permission)) throw etcdError('invalidManagement');
        return { type: 'grantPermission', role: name ?? '', permission };
      },
    ),
    writeMethod(
      'AuthRoleRevokePermission',
      'role/revoke',
      (request: proto.AuthRoleRevokePermissionRequest.$Properties) => {
        const { role, key, range_end } = scalars(request);
        return { type: 'revokePermission', role, range: { key: toKey(key), rangeEnd: toKey(range_end) } };
      },
    ),
    readMethod('AuthUserGet', 'user/get', 'read', (users, request: proto.AuthUserGetRequest.$Properties, call) => {
      const { name } = scalars(request);
      checkOwn(users, call, (user) => user === name);
      const user = users.users.get(name);
      if (user === undefined) throw etcdError('userNotFound');
      return { roles: [...user.roles] };
    }),
    readMethod('AuthRoleGet', 'role/get', 'read', (users, request: proto.AuthRoleGetRequest.$Properties, call) => {
      const { role: name } = scalars(request);
      checkOwn(users, call, (user) => users.users.get(user)?.roles.includes(name) === true);
      const role = users.roles.get(name);
      if (role === undefined) throw etcdError('roleNotFound');
      const permissions = name === ROOT ? [EVERYTHING] : role;
      return {
        perm: permissions.map(permissionMessage),
      };
    }),
    readMethod('AuthUserList', 'user/list', 'admin', (users) => ({ users: users.users.keysArray() })),
    readMethod('AuthRoleList', 'role/list', 'admin', (users) => ({ roles: users.roles.keysArray() })),
  ];
}

export function permissionMessage({ access, key, rangeEnd }: Permission): proto.Permission.$Properties {
  return { permType: TYPE_OF[access], key: keyBytes(key), range_end: keyBytes(rangeEnd) };
}

/** Whether a permission covers any key. One that covers none is a mistake of the caller. */
function coversKeys({ key, rangeEnd }: Permission): boolean {
  return key !== '' && (rangeEnd === '' || rangeEnd === '\0' || key < rangeEnd);
}

/** An empty password gives an empty hash, which matches no login. */
function hashOf({ passwords }: Authenticator, password: string): Promise<string> {
  return password === '' ? Promise.resolve('') : passwords.hash(password);
}
