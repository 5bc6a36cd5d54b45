import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { InvalidArgumentError, type AccessRole } from '@lolraft/raft-core';

/** The stored form of a token. It can verify the token, but cannot be used to authenticate. */
export interface TokenRecord {
  /** Names the token in logs and in the access file. Not a secret. */
  readonly id: string;
  /** SHA-256 of the whole token, 64 hexadecimal digits. */
  readonly hash: string;
  readonly role: AccessRole;
  /** When the token expires, in milliseconds since 1970. `Infinity` means never. */
  readonly expires: number;
}

const ID = /^[A-Za-z0-9][A-Za-z0-9-]{0,31}$/;
/** `lol`, the id, and 256 random bits in base64url. */
const TOKEN = /^lol_([A-Za-z0-9][A-Za-z0-9-]{0,31})_[A-Za-z0-9_-]{43}$/;
const SECRET_BYTES = 32;

/** @throws {InvalidArgumentError} */
export function checkTokenId(id: string): string {
  if (ID.test(id)) return id;
  throw new InvalidArgumentError(`the token id ${JSON.stringify(id)} is not valid: 1 to 32 letters, digits and "-"`);
}

/** Generates a token. The caller should hand out `token` once, and store only the record. */
export function createToken(
  id: string,
  role: AccessRole,
  expires: number,
): { readonly token: string; readonly record: TokenRecord } {
  const token = `lol_${checkTokenId(id)}_${randomBytes(SECRET_BYTES).toString('base64url')}`;
  return { token, record: { id, role, expires, hash: digestOf(token).toString('hex') } };
}

/**
 * The name that a token shares with its renewals: `ops` for the ids `ops` and `ops--2`. Each needs its own id, because
 * released builds refuse an access file that has an id twice.
 */
export function tokenName(id: string): string {
  return id.replace(/--\d+$/, '');
}

/** The id for one more token of this name. @throws {InvalidArgumentError} */
export function nextTokenId(name: string, records: readonly TokenRecord[]): string {
  const numbers = records
    .filter(({ id }) => id === name || tokenName(id) === name)
    .map(({ id }) => (id === name ? 1 : Number(id.slice(`${name}--`.length))));
  if (numbers.length === 0) return name;
  const id = `${name}--${Math.max(...numbers) + 1}`;
  if (!ID.test(id)) throw new InvalidArgumentError(`the id ${id} of the renewed token is too long: use a shorter name`);
  return id;
}

// A slow password hash is unnecessary: 256 random bits cannot be guessed.
function digestOf(token: string): Buffer {
  return createHash('sha256').update(token).digest();
}

/** Compared against for an unknown id, so that the timing is the same. */
const UNKNOWN = [{ record: undefined, digest: Buffer.alloc(32) }];

/** Token records, which can be looked up only with the token itself. */
export class TokenTable {
  readonly #records = new Map<string, { readonly record: TokenRecord; readonly digest: Buffer }[]>();
  readonly #size: number;

  constructor(records: readonly TokenRecord[]) {
    const byId = new Map(records.map((record) => [record.id, record]));
    this.#size = byId.size;
    for (const [id, record] of byId) {
      const entry = { record, digest: Buffer.from(record.hash, 'hex') };
      for (const name of new Set([id, tokenName(id)]))
        this.#records.set(name, [...(this.#records.get(name) ?? []), entry]);
    }
  }

  get size(): number {
    return this.#size;
  }

  /** The record of this token, even if it has expired; undefined for an unknown token. */
  find(token: string): TokenRecord | undefined {
    const id = TOKEN.exec(token)?.[1];
    const entries = (id === undefined ? undefined : this.#records.get(id)) ?? UNKNOWN;
    const digest = digestOf(token);
    return entries.find((entry) => timingSafeEqual(digest, entry.digest))?.record;
  }
}
