import { scalars } from '@lolraft/proto-kit';
import type { AccessRole } from '@lolraft/raft-core';
import { randomBytes } from 'node:crypto';
import { keyBytes, toKey } from '../state/keys.js';
import type { Permission } from '../users/permissions.js';
import type { UserChange } from '../users/user-change.js';
import { ROOT, type Users } from '../users/users.js';
import type { Callers } from './callers.js';
import type { EtcdCall, EtcdMethod, Handle } from './contract.js';
import { refusal } from './errors.js';
import { type MessageName, method } from './method.js';
import { proto } from './wire.js';

const { Type } = proto.Permission;

const ACCESS: Readonly<Record<proto.Permission.Type, Permission['access']>> = {
  [Type.READ]: 'read',
  [Type.WRITE]: 'write',
  [Type.READWRITE]: 'readwrite',
};
const TYPE_OF = { read: Type.READ, write: Type.WRITE, readwrite: Type.READWRITE } as const;

const SECRET_BYTES = 32;

/** What the role `root` allows, whatever it was granted. */
const EVERYTHING: Permission = { access: 'readwrite', key: '', rangeEnd: '\0' };

/** The prefix of a message name of this service, such as `AuthUserAdd` for `AuthUserAddRequest`. */
type Stem<N = MessageName> = N extends `Auth${infer S}Request` ? `Auth${S}` : never;

/** The methods of the service Auth. Managing users needs the role `admin`, or root once users are enabled. */
export function userMethods(callers: Callers, revisionOf: () => number): EtcdMethod[] {
  const named = <Q extends object, A extends object>(
    stem: Stem,
    path: string,
    role: AccessRole | undefined,
    handle: Handle<Q, A>,
  ): EtcdMethod => {
    const name = stem.replace(/^Auth(?=User|Role)/, '');
    return method(['Auth', name], `/v3/auth/${path}`, [`${stem}Request`, `${stem}Response`], role, handle);
  };
  const changing = <Q extends object>(
    stem: Stem,
    path: string,
    changeOf: (request: Q) => UserChange | Promise<UserChange>,
  ): EtcdMethod =>
    named(stem, path, 'admin', async (request: Q, { credential }) => {
      const revision = await callers.change(credential, await changeOf(request));
      return { revision, answer: {} };
    });
  /** A method that reads the users after this node has caught up with the leader. */
  const reading = <Q extends object, A extends object>(
    stem: Stem,
    path: string,
    role: AccessRole,
    answerOf: (users: Users, request: Q, call: EtcdCall) => A,
  ): EtcdMethod =>
    named(stem, path, role, async (request: Q, call) => {
      const revision = await callers.lookUp();
      return { revision, answer: answerOf(callers.users, request, call) };
    });
  /** A user other than root may read only itself and its own roles. @throws {EtcdError} */
  const checkOwn = (users: Users, { credential }: EtcdCall, isOwn: (user: string) => boolean): void => {
    if (!users.areEnabled) return;
    const user = callers.userOf(credential);
    if (!users.isRoot(user) && !isOwn(user)) throw refusal('permissionDenied');
  };
  return [
    changing('AuthEnable', 'enable', () => ({
      type: 'enable',
      secret: randomBytes(SECRET_BYTES).toString('base64'),
    })),
    changing('AuthDisable', 'disable', () => ({ type: 'disable' })),
    named('AuthStatus', 'status', undefined, () => {
      const { haveNames: enabled, users } = callers;
      return Promise.resolve({ revision: revisionOf(), answer: { enabled, authRevision: users.revision } });
    }),
    named(
      'Authenticate',
      'authenticate',
      undefined,
      async ({ name, password }: proto.AuthenticateRequest.$Properties, call) => {
        const token = await call.logIn(name ?? '', password ?? '');
        return { revision: revisionOf(), answer: { token } };
      },
    ),
    changing('AuthUserAdd', 'user/add', async (request: proto.AuthUserAddRequest.$Properties) => {
      const { name: user, password } = scalars(request);
      const hasNone = request.options?.no_password === true;
      return { type: 'addUser', user, password: hasNone ? null : await hashOf(callers, password) };
    }),
    changing('AuthUserDelete', 'user/delete', (request: proto.AuthUserDeleteRequest.$Properties) => ({
      type: 'deleteUser',
      user: scalars(request).name,
    })),
    changing(
      'AuthUserChangePassword',
      'user/changepw',
      async (request: proto.AuthUserChangePasswordRequest.$Properties) => {
        const { name: user, password } = scalars(request);
        return { type: 'changePassword', user, password: await hashOf(callers, password) };
      },
    ),
    changing('AuthUserGrantRole', 'user/grant', (request: proto.AuthUserGrantRoleRequest.$Properties) => {
      const { user, role } = scalars(request);
      return { type: 'grantRole', user, role };
    }),
    changing('AuthUserRevokeRole', 'user/revoke', (request: proto.AuthUserRevokeRoleRequest.$Properties) => {
      const { name: user, role } = scalars(request);
      return { type: 'revokeRole', user, role };
    }),
    changing('AuthRoleAdd', 'role/add', (request: proto.AuthRoleAddRequest.$Properties) => ({
      type: 'addRole',
      role: scalars(request).name,
    })),
    changing('AuthRoleDelete', 'role/delete', (request: proto.AuthRoleDeleteRequest.$Properties) => ({
      type: 'deleteRole',
      role: scalars(request).role,
    })),
    changing(
      'AuthRoleGrantPermission',
      'role/grant',
      ({ name, perm }: proto.AuthRoleGrantPermissionRequest.$Properties) => {
        if (!perm) throw refusal('permissionNotGiven');
        const { permType, key, range_end } = scalars(perm);
        const permission = { access: ACCESS[permType], key: toKey(key), rangeEnd: toKey(range_end) };
        if (!coversKeys(permission)) throw refusal('invalidManagement');
        return { type: 'grantPermission', role: name ?? '', permission };
      },
    ),
    changing(
      'AuthRoleRevokePermission',
      'role/revoke',
      (request: proto.AuthRoleRevokePermissionRequest.$Properties) => {
        const { role, key, range_end } = scalars(request);
        return { type: 'revokePermission', role, range: { key: toKey(key), rangeEnd: toKey(range_end) } };
      },
    ),
    reading('AuthUserGet', 'user/get', 'read', (users, request: proto.AuthUserGetRequest.$Properties, call) => {
      const { name } = scalars(request);
      checkOwn(users, call, (user) => user === name);
      const user = users.users.get(name);
      if (user === undefined) throw refusal('userNotFound');
      return { roles: [...user.roles] };
    }),
    reading('AuthRoleGet', 'role/get', 'read', (users, request: proto.AuthRoleGetRequest.$Properties, call) => {
      const { role: name } = scalars(request);
      checkOwn(users, call, (user) => users.users.get(user)?.roles.includes(name) === true);
      const role = users.roles.get(name);
      if (role === undefined) throw refusal('roleNotFound');
      const permissions = name === ROOT ? [EVERYTHING] : role;
      return {
        perm: permissions.map(permissionMessage),
      };
    }),
    reading('AuthUserList', 'user/list', 'admin', (users) => ({ users: users.users.keysArray() })),
    reading('AuthRoleList', 'role/list', 'admin', (users) => ({ roles: users.roles.keysArray() })),
  ];
}

export function permissionMessage({ access, key, rangeEnd }: Permission): proto.Permission.$Properties {
  return { permType: TYPE_OF[access], key: keyBytes(key), range_end: keyBytes(rangeEnd) };
}

/** A permission for no key at all is a mistake of the caller. */
function coversKeys({ key, rangeEnd }: Permission): boolean {
  return key !== '' && (rangeEnd === '' || rangeEnd === '\0' || key < rangeEnd);
}

/** An empty password gives an empty hash, which matches no login. */
function hashOf({ passwords }: Callers, password: string): Promise<string> {
  return password === '' ? Promise.resolve('') : passwords.hash(password);
}
