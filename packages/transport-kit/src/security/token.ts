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

// A slow password hash is unnecessary: 256 random bits cannot be guessed.
function digestOf(token: string): Buffer {
  return createHash('sha256').update(token).digest();
}

/** Compared against for an unknown id, so that the timing is the same. */
const DUMMY_DIGEST = Buffer.alloc(32);

/** Token records, which can be looked up only with the token itself. */
export class TokenTable {
  readonly #records = new Map<string, { readonly record: TokenRecord; readonly digest: Buffer }>();

  constructor(records: readonly TokenRecord[]) {
    for (const record of records) this.#records.set(record.id, { record, digest: Buffer.from(record.hash, 'hex') });
  }

  get size(): number {
    return this.#records.size;
  }

  /** The record of this token, even if it has expired; undefined for an unknown token. */
  find(token: string): TokenRecord | undefined {
    const id = TOKEN.exec(token)?.[1];
    const entry = id === undefined ? undefined : this.#records.get(id);
    const isEqual = timingSafeEqual(digestOf(token), entry?.digest ?? DUMMY_DIGEST);
    return isEqual ? entry?.record : undefined;
  }
}
