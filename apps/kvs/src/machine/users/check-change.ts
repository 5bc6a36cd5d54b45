import type { UserChange } from './user-change.js';

type Check = (value: unknown) => boolean;

/** A secret with fewer characters could be guessed. */
const MIN_SECRET_LENGTH = 32;

/** Whether a value from outside is an object with these fields, and no others. */
export function checkFields(value: unknown, fields: Readonly<Record<string, Check>>): boolean {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  const input = value as Readonly<Record<string, unknown>>;
  return (
    Object.keys(input).every((name) => Object.hasOwn(fields, name)) &&
    Object.entries(fields).every(([name, check]) => check(Object.hasOwn(input, name) ? input[name] : undefined))
  );
}

/** Whether the value is a string that survives a round trip through UTF-8. */
export function isText(value: unknown): value is string {
  return typeof value === 'string' && !/\p{Surrogate}/u.test(value);
}

/** Whether the value is a `Key`: one character for each byte. */
function isKey(value: unknown): boolean {
  return typeof value === 'string' && /^[\0-\xff]*$/.test(value);
}

const isPassword: Check = (value) => value === null || isText(value);
const isAccess: Check = (value) => value === 'read' || value === 'write' || value === 'readwrite';
const RANGE = { key: isKey, rangeEnd: isKey };
const OF_USER = { user: isText };
const OF_ROLE = { role: isText };

const FIELDS: Readonly<Record<UserChange['type'], Readonly<Record<string, Check>>>> = {
  enable: { secret: (value) => isText(value) && value.length >= MIN_SECRET_LENGTH },
  disable: {},
  addUser: { ...OF_USER, password: isPassword },
  deleteUser: OF_USER,
  changePassword: { ...OF_USER, password: isPassword },
  addEtcdHash: { ...OF_USER, hash: isText, forEtcd: isText },
  grantRole: { ...OF_USER, ...OF_ROLE },
  revokeRole: { ...OF_USER, ...OF_ROLE },
  addRole: OF_ROLE,
  deleteRole: OF_ROLE,
  grantPermission: { ...OF_ROLE, permission: (value) => checkFields(value, { ...RANGE, access: isAccess }) },
  revokePermission: { ...OF_ROLE, range: (value) => checkFields(value, RANGE) },
};

/** Whether the state machine knows this change. Anything else in the log would stop it. */
export function isUserChange(value: unknown): value is UserChange {
  const type: unknown = (value as { readonly type?: unknown } | null)?.type;
  if (typeof type !== 'string' || !Object.hasOwn(FIELDS, type)) return false;
  return checkFields(value, { ...FIELDS[type as UserChange['type']], type: () => true });
}
