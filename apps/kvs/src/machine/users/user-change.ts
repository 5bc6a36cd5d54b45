import type { Permission } from './permissions.js';

/** A change of users and roles, as it is stored in the log. */
export type UserChange =
  /** Restricts keys to users. The secret is new each time, which invalidates earlier tokens and seals. */
  | { readonly type: 'enable'; readonly secret: string }
  | { readonly type: 'disable' }
  | { readonly type: 'addUser'; readonly user: string; readonly password: Password }
  | { readonly type: 'deleteUser'; readonly user: string }
  | { readonly type: 'changePassword'; readonly user: string; readonly password: Password }
  /**
   * Appends the part for etcd to a user's hash, if that is still `hash`. The password is the same, so no revision
   * changes, and tokens stay valid.
   */
  | { readonly type: 'addEtcdHash'; readonly user: string; readonly hash: string; readonly forEtcd: string }
  | { readonly type: 'grantRole' | 'revokeRole'; readonly user: string; readonly role: string }
  | { readonly type: 'addRole' | 'deleteRole'; readonly role: string }
  | { readonly type: 'grantPermission'; readonly role: string; readonly permission: Permission }
  | { readonly type: 'revokePermission'; readonly role: string; readonly range: Pick<Permission, 'key' | 'rangeEnd'> };

/** The first cluster version with `addEtcdHash`. */
export const ETCD_HASH_SINCE = 11;

/** A password hash (see `passwords.ts`). An empty one matches no password; null marks a user without a password. */
export type Password = string | null;

/** Why a change or a request is rejected. */
export type UserRefusal =
  | 'rootUserMissing'
  | 'rootRoleMissing'
  | 'userExists'
  | 'userEmpty'
  | 'userNotFound'
  | 'roleExists'
  | 'roleEmpty'
  | 'roleNotFound'
  | 'roleNotGranted'
  | 'permissionNotGranted'
  | 'permissionDenied'
  | 'invalidManagement'
  | 'requestTooLarge'
  | 'oldRevision';
