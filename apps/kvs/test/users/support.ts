import { randomBytes, scryptSync } from 'node:crypto';
import type { Command, Query } from '@lolraft/kvs-client';
import { decodeResponse, encodeCommand, encodeQuery, type Response } from '@lolraft/kvs-client/internal';
import type { KvsApp } from '../../src/machine/app.js';
import { proofOf } from '../../src/machine/users/requests.js';
import { decodeUserResponse, encodeEnvelope } from '../../src/machine/users/envelope.js';
import type { Permission } from '../../src/machine/users/permissions.js';
import type { UserChange, UserRefusal } from '../../src/machine/users/user-change.js';

export const SECRET = 'a secret that nobody guesses, of a test';

/** A password's hash as 0.4.0 stores it, at a lower cost. */
export function scryptOnly(password: string): string {
  const salt = randomBytes(16);
  const hash = scryptSync(password, salt, 32, { N: 2 });
  return ['scrypt', 2, 8, 1, salt.toString('base64'), hash.toString('base64')].join('$');
}

export const addUser = (user: string, password = 'hash'): UserChange => ({ type: 'addUser', user, password });
export const addRole = (role: string): UserChange => ({ type: 'addRole', role });
export const grant = (user: string, role: string): UserChange => ({ type: 'grantRole', user, role });
export const allow = (role: string, access: Permission['access'], key: string, rangeEnd = ''): UserChange => ({
  type: 'grantPermission',
  role,
  permission: { access, key, rangeEnd },
});
export const ENABLE: UserChange = { type: 'enable', secret: SECRET };

/** Root, and alice, who may read `a` to `f`, write `d` to `h` and do both with `x`. */
export const USER_SETUP: readonly UserChange[] = [
  addUser('root'),
  grant('root', 'root'),
  addUser('alice'),
  addRole('some'),
  addRole('more'),
  allow('some', 'read', 'a', 'd'),
  allow('some', 'write', 'd', 'h'),
  allow('more', 'read', 'd', 'f'),
  allow('more', 'readwrite', 'x'),
  grant('alice', 'some'),
  grant('alice', 'more'),
];

/** An app whose log a test writes. */
export class Log {
  readonly app: KvsApp;
  #index = 0;

  constructor(app: KvsApp) {
    this.app = app;
  }

  apply(payload: Uint8Array): Uint8Array {
    this.#index++;
    return this.app.apply([{ index: this.#index, term: 1, time: 0, payload }])[0] as Uint8Array;
  }

  /** Applies a command without a user, as from the native API. */
  plain(command: Command): Response {
    return decodeResponse(this.apply(encodeCommand(command)));
  }

  /** Applies a command on behalf of a user. */
  as(user: string, command: Command): Response | UserRefusal {
    const voucher = proofOf(this.app.store.users, user);
    return decodeOutcome(this.apply(encodeEnvelope({ voucher }, encodeCommand(command))));
  }

  query(user: string, query: Query): Response | UserRefusal {
    const voucher = proofOf(this.app.store.users, user);
    return decodeOutcome(this.app.query(encodeEnvelope({ voucher }, encodeQuery(query))));
  }

  /** @param user Default: no user, as before users are enabled. */
  change(change: UserChange, user?: string): UserRefusal | undefined {
    const voucher = user === undefined ? undefined : proofOf(this.app.store.users, user);
    const envelope = voucher === undefined ? { change } : { voucher, change };
    return decodeUserResponse(this.apply(encodeEnvelope(envelope)))?.refused;
  }
}

function decodeOutcome(bytes: Uint8Array): Response | UserRefusal {
  return decodeUserResponse(bytes)?.refused ?? decodeResponse(bytes);
}
