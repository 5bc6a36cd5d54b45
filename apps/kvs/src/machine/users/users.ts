import { newTree, type Tree } from '@lolraft/app/parts';
import { createHmac, timingSafeEqual } from 'node:crypto';
import { type Bounds, compareKeys } from '../tree/keys.js';
import { type Access, KeySet, type Permission } from './permissions.js';
import type { Password, UserChange, UserRefusal } from './user-change.js';

/** The name of the required superuser, and of the role that allows everything. */
export const ROOT = 'root';

/** The user name of the nodes themselves. It has every permission, and no real user has it. */
export const NODE = '';

/** The revision of users and roles before their first change. */
export const FIRST_REVISION = 1;

/** The size limit of a role or a user, in characters. Each is one item of a snapshot. */
const MAX_SIZE = 1024 * 1024;

export interface User {
  readonly password: Password;
  /** The revision at which the password was set. Tokens for an earlier password are invalid. */
  readonly since: number;
  /** The names of the user's roles, sorted. */
  readonly roles: readonly string[];
}

/** The permissions of a role, sorted by key. */
export type Role = readonly Permission[];

export interface UsersContents {
  readonly revision: number;
  /** The secret that signs tokens and seals. Undefined while users are disabled. */
  readonly secret: string | undefined;
  readonly roles: Tree<string, Role>;
  readonly users: Tree<string, User>;
}

/**
 * etcd's users and roles: a part of the replicated state, with etcd's rules.
 *
 * - Commands in the log change them, so they are the same on all nodes, in snapshots, and after a restart. Passwords
 *   are hashed before they enter the log.
 * - While users are enabled, the state machine checks permissions (`rights.ts`) when it runs a request. So neither
 *   another API nor a request that was in flight during a revocation can bypass them.
 * - A node identifies the user by the token (`tokens.ts`), and proves that with a seal: an HMAC with the secret of the
 *   state, which no client has. A seal is valid for one revision of users and roles.
 */
export class Users {
  #revision: number;
  #secret: string | undefined;
  readonly #roles: Tree<string, Role>;
  readonly #users: Tree<string, User>;
  /** Caches by user name, filled on demand. */
  readonly #keys = new Map<string, Readonly<Record<Access, KeySet>>>();
  readonly #seals = new Map<string, string>();

  private constructor({ revision, secret, roles, users }: UsersContents) {
    this.#revision = revision;
    this.#secret = secret;
    this.#roles = roles;
    this.#users = users;
  }

  static none(): Users {
    return new Users({
      revision: FIRST_REVISION,
      secret: undefined,
      roles: newTree(compareKeys),
      users: newTree(compareKeys),
    });
  }

  /** Takes ownership of the contents. */
  static of(contents: UsersContents): Users {
    return new Users(contents);
  }

  /** An independent copy, made in constant time. */
  clone(): Users {
    const [revision, secret] = [this.#revision, this.#secret];
    return new Users({ revision, secret, roles: this.#roles.clone(), users: this.#users.clone() });
  }

  /** The revision of users and roles. Each change that clients can see raises it by one; 1: nothing has changed yet. */
  get revision(): number {
    return this.#revision;
  }

  /** The secret that signs tokens and seals; undefined while users are disabled. It must never be exposed. */
  get secret(): string | undefined {
    return this.#secret;
  }

  get areEnabled(): boolean {
    return this.#secret !== undefined;
  }

  /** The users by name. The tree is read-only, as is `roles`. */
  get users(): Tree<string, User> {
    return this.#users;
  }

  get roles(): Tree<string, Role> {
    return this.#roles;
  }

  isRoot(user: string): boolean {
    return user === NODE || this.#users.get(user)?.roles.includes(ROOT) === true;
  }

  /** Whether a user has this kind of access to every key of the range. */
  permits(user: string, access: Access, bounds: Bounds): boolean {
    return this.isRoot(user) || this.#keysOf(user)[access].covers(bounds);
  }

  #keysOf(user: string): Readonly<Record<Access, KeySet>> {
    let keys = this.#keys.get(user);
    if (keys === undefined) {
      const permissions = (this.#users.get(user)?.roles ?? []).flatMap((role) => this.#roles.get(role) ?? []);
      const set = (kind: Access): KeySet =>
        new KeySet(permissions.filter(({ access }) => access === kind || access === 'readwrite'));
      keys = { read: set('read'), write: set('write') };
      this.#keys.set(user, keys);
    }
    return keys;
  }

  /** An HMAC of the user and the current revision. Only a node with this state can compute it. */
  sealOf(user: string): string {
    let seal = this.#seals.get(user);
    if (seal === undefined) {
      seal = createHmac('sha256', this.#secret ?? '')
        .update(`seal ${this.#revision} ${user}`)
        .digest('base64');
      this.#seals.set(user, seal);
    }
    return seal;
  }

  isSealOf(user: string, seal: string): boolean {
    const [actual, expected] = [Buffer.from(seal), Buffer.from(this.sealOf(user))];
    return actual.length === expected.length && timingSafeEqual(actual, expected);
  }

  /** Applies a change. @returns the reason if it rejects the change; nothing has changed then. */
  change(change: UserChange): UserRefusal | undefined {
    const before = this.#revision;
    const refused = this.#apply(change);
    if (this.#revision !== before) {
      this.#keys.clear();
      this.#seals.clear();
    }
    return refused;
  }

  #apply(change: UserChange): UserRefusal | undefined {
    switch (change.type) {
      case 'enable':
        return this.#enable(change.secret);
      case 'disable':
        if (!this.areEnabled) return undefined;
        this.#secret = undefined;
        return this.#advance();
      case 'addUser':
        if (change.user === '') return 'userEmpty';
        if (this.#users.has(change.user)) return 'userExists';
        return this.#setUser(change.user, { password: change.password, since: this.#revision + 1, roles: [] });
      case 'deleteUser':
        if (this.areEnabled && change.user === ROOT) return 'invalidManagement';
        return this.#users.delete(change.user) ? this.#advance() : 'userNotFound';
      case 'changePassword': {
        const user = this.#users.get(change.user);
        if (user === undefined) return 'userNotFound';
        const password = user.password === null ? null : change.password;
        return this.#setUser(change.user, { ...user, password, since: this.#revision + 1 });
      }
      case 'addEtcdHash': {
        const user = this.#users.get(change.user);
        if (user?.password === change.hash)
          this.#users.set(change.user, { ...user, password: change.hash + change.forEtcd });
        return undefined;
      }
      case 'grantRole':
        return this.#grantRole(change.user, change.role);
      case 'revokeRole':
        return this.#revokeRole(change.user, change.role);
      case 'addRole':
        if (change.role === '') return 'roleEmpty';
        return this.#roles.has(change.role) ? 'roleExists' : this.#setRole(change.role, []);
      case 'deleteRole':
        return this.#deleteRole(change.role);
      case 'grantPermission':
        return this.#grantPermission(change.role, change.permission);
      case 'revokePermission': {
        const role = this.#roles.get(change.role);
        if (role === undefined) return 'roleNotFound';
        const left = role.filter((one) => !hasRange(one, change.range));
        return left.length === role.length ? 'permissionNotGranted' : this.#setRole(change.role, left);
      }
    }
  }

  #advance(): UserRefusal | undefined {
    this.#revision++;
    return undefined;
  }

  /** As in etcd, enabling does not advance the revision. But seals that were made without a secret become invalid. */
  #enable(secret: string): UserRefusal | undefined {
    if (this.areEnabled) return undefined;
    const root = this.#users.get(ROOT);
    if (root === undefined) return 'rootUserMissing';
    if (!root.roles.includes(ROOT)) return 'rootRoleMissing';
    this.#secret = secret;
    this.#seals.clear();
    return undefined;
  }

  #setUser(name: string, user: User): UserRefusal | undefined {
    if (name.length + user.roles.reduce((sum, role) => sum + role.length, 0) > MAX_SIZE) return 'requestTooLarge';
    this.#users.set(name, user);
    return this.#advance();
  }

  #setRole(name: string, role: Role): UserRefusal | undefined {
    if (role.reduce((sum, { key, rangeEnd }) => sum + key.length + rangeEnd.length, name.length) > MAX_SIZE)
      return 'requestTooLarge';
    this.#roles.set(name, role);
    return this.#advance();
  }

  #grantRole(name: string, role: string): UserRefusal | undefined {
    const user = this.#users.get(name);
    if (user === undefined) return 'userNotFound';
    if (role !== ROOT && !this.#roles.has(role)) return 'roleNotFound';
    if (user.roles.includes(role)) return undefined;
    return this.#setUser(name, { ...user, roles: [...user.roles, role].sort(compareKeys) });
  }

  #revokeRole(name: string, role: string): UserRefusal | undefined {
    if (this.areEnabled && name === ROOT && role === ROOT) return 'invalidManagement';
    const user = this.#users.get(name);
    if (user === undefined) return 'userNotFound';
    if (!user.roles.includes(role)) return 'roleNotGranted';
    return this.#setUser(name, { ...user, roles: user.roles.filter((one) => one !== role) });
  }

  #deleteRole(role: string): UserRefusal | undefined {
    if (this.areEnabled && role === ROOT) return 'invalidManagement';
    if (!this.#roles.delete(role)) return 'roleNotFound';
    for (const [name, user] of this.#users.toArray())
      if (user.roles.includes(role))
        this.#users.set(name, { ...user, roles: user.roles.filter((one) => one !== role) });
    return this.#advance();
  }

  #grantPermission(name: string, permission: Permission): UserRefusal | undefined {
    const role = this.#roles.get(name);
    if (role === undefined) return 'roleNotFound';
    const others = role.filter((one) => !hasRange(one, permission));
    const all = [...others, permission].sort(
      (a, b) => compareKeys(a.key, b.key) || compareKeys(a.rangeEnd, b.rangeEnd),
    );
    return this.#setRole(name, all);
  }
}

function hasRange(one: Permission, { key, rangeEnd }: Pick<Permission, 'key' | 'rangeEnd'>): boolean {
  return one.key === key && one.rangeEnd === rangeEnd;
}
