import { newTree } from '@lolraft/app/parts';
import { compareKeys, toKey } from '../tree/keys.js';
import { isBcrypt } from '../users/bcrypt.js';
import type { Permission } from '../users/permissions.js';
import { FIRST_REVISION, type Role, type User, Users } from '../users/users.js';
import { check } from './check.js';
import type { ItemReader } from './item-reader.js';
import type { ItemWriter } from './item-writer.js';

const ACCESS = ['read', 'write', 'readwrite'] as const satisfies readonly Permission['access'][];
/** The maximum overhead of a string or a permission. */
const FIELD_BYTES = 16;

/** The items of etcd's users and roles: see `format.ts`. */
export function* writeUsers(items: ItemWriter, users: Users): Generator<Uint8Array, void, undefined> {
  const text = (value: string): void => items.key(utf8(value));
  const secret = utf8(users.secret ?? '');
  yield* reserve(items, [secret]);
  items.begin();
  items.varint(users.revision);
  items.key(secret);
  items.end();
  for (const [name, role] of users.roles.entries()) {
    yield* reserve(items, [utf8(name), ...role.flatMap(({ key, rangeEnd }) => [key, rangeEnd])]);
    items.begin();
    text(name);
    items.varint(role.length);
    for (const { access, key, rangeEnd } of role) {
      items.byte(ACCESS.indexOf(access) + 1);
      items.key(key);
      items.key(rangeEnd);
    }
    items.end();
  }
  for (const [name, { password, since, roles }] of users.users.entries()) {
    yield* reserve(items, [utf8(name), utf8(password ?? ''), ...roles.map(utf8)]);
    items.begin();
    text(name);
    items.varint(since);
    items.byte(password === null ? 0 : 1);
    if (password !== null) text(password);
    items.varint(roles.length);
    for (const role of roles) text(role);
    items.end();
  }
}

/** Builds that do not know bcrypt would refuse such a user's password, so they must not read the state. */
export function hasBcryptHash({ users }: Users): boolean {
  for (const { password } of users.values()) if (password !== null && isBcrypt(password)) return true;
  return false;
}

/** One character for each byte. */
function utf8(text: string): string {
  return toKey(Buffer.from(text));
}

function* reserve(items: ItemWriter, fields: readonly string[]): Generator<Uint8Array, void, undefined> {
  const size = fields.reduce((sum, field) => sum + field.length + FIELD_BYTES, 0);
  if (!items.fits(size)) yield* items.flush(size);
}

/** Builds users and roles item by item. */
export class UsersBuilder {
  readonly #counts: { readonly roles: number; readonly users: number };
  readonly #isNeeded: boolean;
  readonly #roles = newTree<string, Role>(compareKeys);
  readonly #users = newTree<string, User>(compareKeys);
  #head: { readonly revision: number; readonly secret: string } | undefined;

  /** @param isNeeded Whether a state has this part only if it has, or had, users or roles. */
  constructor(roles: number, users: number, isNeeded: boolean) {
    this.#counts = { roles, users };
    this.#isNeeded = isNeeded;
  }

  get isComplete(): boolean {
    return (
      this.#head !== undefined && this.#roles.size === this.#counts.roles && this.#users.size === this.#counts.users
    );
  }

  /** @throws {CorruptionError} */
  add(reader: ItemReader): void {
    if (this.#head === undefined) {
      this.#head = { revision: reader.varint(), secret: reader.text() };
      const least = this.#isNeeded ? FIRST_REVISION + 1 : FIRST_REVISION;
      check(this.#head.revision >= least, 'it is of a later version than it needs');
    } else if (this.#roles.size < this.#counts.roles) this.#addRole(reader);
    else this.#addUser(reader, this.#head.revision);
  }

  #addRole(reader: ItemReader): void {
    const name = reader.text();
    const permissions: Permission[] = [];
    for (let left = reader.varint(); left > 0; left--) {
      const access = ACCESS[reader.byte() - 1];
      check(access !== undefined, 'a role has an unknown permission type');
      permissions.push({ access, key: reader.key(), rangeEnd: reader.key() });
    }
    check(isAfter(this.#roles.maxKey(), name), 'roles are out of order');
    this.#roles.set(name, permissions);
  }

  #addUser(reader: ItemReader, revision: number): void {
    const name = reader.text();
    const since = reader.varint();
    const password = reader.byte() === 0 ? null : reader.text();
    const roles: string[] = [];
    for (let left = reader.varint(); left > 0; left--) roles.push(reader.text());
    check(isAfter(this.#users.maxKey(), name), 'users are out of order');
    check(since <= revision, 'a user is invalid');
    this.#users.set(name, { password, since, roles });
  }

  /** Call it after the last item. */
  finish(): Users {
    const { revision, secret } = this.#head ?? { revision: FIRST_REVISION, secret: '' };
    return Users.of({
      revision,
      secret: secret === '' ? undefined : secret,
      roles: this.#roles,
      users: this.#users,
    });
  }
}

function isAfter(last: string | undefined, name: string): boolean {
  return name !== '' && (last === undefined || last < name);
}
