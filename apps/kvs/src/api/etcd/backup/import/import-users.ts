import { isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import { newTree, type Tree } from '@lolraft/app/parts';
import { compareKeys, toKey } from '../../../../machine/tree/keys.js';
import { bcryptCostOf, isBcrypt, MAX_BCRYPT_COST } from '../../../../machine/users/bcrypt.js';
import type { Permission } from '../../../../machine/users/permissions.js';
import type { Password } from '../../../../machine/users/user-change.js';
import { FIRST_REVISION, type Role, ROOT, type User, Users } from '../../../../machine/users/users.js';
import type { BoltFile } from '../bolt/bolt-file.js';
import { damaged } from '../bolt/damage.js';
import type { KvsBucket } from './kvs-bucket.js';
import { cannotImport, listed, quoted } from './messages.js';
import { leadingCount, StoredMessage } from './stored-message.js';

const UserField = { Password: 2, Roles: 3, Options: 4 } as const;
const NO_PASSWORD_FIELD = 1;
const PERMISSIONS_FIELD = 2;
const PermissionField = { Type: 1, Key: 2, RangeEnd: 3 } as const;
/** The kinds of access, indexed by the number that etcd stores. */
const ACCESS = ['read', 'write', 'readwrite'] as const satisfies readonly Permission['access'][];
const NO_SEED = Buffer.alloc(0);

export interface UserImportOptions {
  readonly kvs: KvsBucket;
  /** Whether an etcd has run on the database. If not, it is as kvs wrote it. */
  readonly isFromEtcd: boolean;
  readonly warnings: string[];
}

/** @throws {CorruptionError | InvalidArgumentError} */
export async function importUsers(file: BoltFile, { kvs, isFromEtcd, warnings }: UserImportOptions): Promise<Users> {
  const auth = await readAuth(file);
  // etcd keeps the bucket of kvs, but does not update it. After a change of users there, only etcd's data counts.
  const isCurrent = kvs.users?.revision === auth.revision;
  const seed = (isCurrent ? kvs.users?.seed : undefined) ?? NO_SEED;
  // Stored by releases before 0.5.0: their files say only by the seed that users were enabled.
  const isEnabled = auth.isEnabled || seed.length > 0;
  const revision = Math.max(auth.revision, FIRST_REVISION + 1);
  const roles = await readRoles(file);
  const users = await readUsers(file, revision, isCurrent ? kvs.passwords : new Map());
  if (!isEnabled && users.size + roles.size === 0) return Users.none();

  if (!isFromEtcd && kvs.users === undefined && users.get(ROOT)?.roles.includes(ROOT) === true)
    throw cannotImport(
      'an earlier kvs wrote it, without passwords and without whether users were enabled. Restore a file of ' +
        'kvs snapshot save; or restore this one in etcd, set the passwords, enable users, and save again',
    );
  const lockedOut = users.toArray().flatMap(([name, { password }]) => (password === '' ? [name] : []));
  if (lockedOut.length > 0) warnings.push(`users cannot log in until they get a password: ${listed(lockedOut)}`);
  if (!isEnabled) warnings.push('it has users or roles, but they are not enabled: every client may use every key');
  return Users.of({ revision, secret: isEnabled ? secretOf(users, seed) : undefined, roles, users });
}

/**
 * The secret that signs tokens. All first members must compute the same, so it cannot be random. It comes from the
 * password hashes, whose salts are random and are shown by no call. The rest of a database may be known to clients.
 */
function secretOf(users: Tree<string, User>, seed: Buffer): string {
  const hashes = users.toArray().flatMap(([, { password }]) => (password === null || password === '' ? [] : password));
  if (hashes.length === 0 && seed.length === 0)
    throw cannotImport(
      'users are enabled, but none has a password, and kvs derives the secret for tokens from the password hashes. ' +
        'Add a user with a password and without roles, and save again',
    );
  return createHash('sha256').update('kvs token secret').update(seed).update(hashes.join('\n')).digest('base64');
}

async function readAuth(file: BoltFile): Promise<{ isEnabled: boolean; revision: number }> {
  const auth = { isEnabled: false, revision: 0 };
  await file.forEach('auth', (key, value) => {
    const name = key.toString();
    if (name === 'authEnabled') auth.isEnabled = value.some((byte) => byte !== 0);
    else if (name === 'authRevision') auth.revision = leadingCount(value);
  });
  return auth;
}

async function readRoles(file: BoltFile): Promise<Tree<string, Role>> {
  const roles = newTree<string, Role>(compareKeys);
  await file.forEach('authRoles', (name, value) => {
    const permissions = new StoredMessage(value).repeated(PERMISSIONS_FIELD).map(permissionOf);
    permissions.sort((a, b) => compareKeys(a.key, b.key) || compareKeys(a.rangeEnd, b.rangeEnd));
    roles.set(nameOf(name), permissions);
  });
  return roles;
}

function permissionOf(encoded: Buffer): Permission {
  const stored = new StoredMessage(encoded);
  const access = ACCESS[stored.count(PermissionField.Type)];
  if (access === undefined) throw damaged('a permission is of an unknown type');
  const [key, rangeEnd] = [stored.bytes(PermissionField.Key), stored.bytes(PermissionField.RangeEnd)];
  return { access, key: toKey(key), rangeEnd: toKey(rangeEnd) };
}

/** @param kvsHashes replace the hashes of etcd. */
async function readUsers(
  file: BoltFile,
  since: number,
  kvsHashes: ReadonlyMap<string, string>,
): Promise<Tree<string, User>> {
  const users = newTree<string, User>(compareKeys);
  await file.forEach('authUsers', (key, value) => {
    const name = nameOf(key);
    const stored = new StoredMessage(value);
    const roles = stored.repeated(UserField.Roles).map(nameOf).sort(compareKeys);
    users.set(name, { password: kvsHashes.get(name) ?? passwordOf(name, stored), since, roles });
  });
  return users;
}

function passwordOf(name: string, user: StoredMessage): Password {
  if (new StoredMessage(user.bytes(UserField.Options)).int64(NO_PASSWORD_FIELD) !== 0n) return null;
  const hash = toKey(user.bytes(UserField.Password));
  if (isBcrypt(hash)) return hash;
  const cost = bcryptCostOf(hash);
  // No password matches such a hash in etcd either.
  if (cost === undefined) return '';
  throw cannotImport(
    `the password of ${quoted(name)} has the bcrypt cost ${cost}. Start etcd with a --bcrypt-cost of at most ` +
      `${MAX_BCRYPT_COST}, set the password again, and save again`,
  );
}

function nameOf(bytes: Buffer): string {
  if (bytes.length === 0) throw damaged('a user or role has no name');
  if (isUtf8(bytes)) return bytes.toString();
  throw cannotImport(`the name ${quoted(toKey(bytes))} is not UTF-8: delete that user or role, and save again`);
}
