import { randomBytes, scrypt, type ScryptOptions, timingSafeEqual } from 'node:crypto';
import { OverloadedError } from '@lolraft/raft-core';
import { hashBcrypt, isBcrypt, matchesBcrypt } from './bcrypt.js';

/** The parameters of scrypt. A hash takes about 50 ms and 16 MiB. */
const COST = { N: 2 ** 14, r: 8, p: 1 } as const;
const SALT_BYTES = 16;
const HASH_BYTES = 32;
/** The limit of concurrent hashes, since hashing shares the thread pool with disk I/O. */
const MAX_RUNNING = 2;
/** The limit of queued hashes: about five seconds of work. A longer queue suggests password guessing. */
const MAX_WAITING = 200;

/** The fields of a hash before its bcrypt part, which itself begins with the separator. */
const SCRYPT_FIELDS = /^scrypt(\$[^$]*){5}/;

/** The part of a hash that etcd can check. It is empty, and matches no password, in a hash from before 0.5.0. */
export function hashForEtcd(hash: string): string {
  const rest = hash.replace(SCRYPT_FIELDS, '');
  return isBcrypt(rest) ? rest : '';
}

/** Whether kvs can check a password against this hash, and etcd cannot. */
export function lacksEtcdHash(hash: string | null): boolean {
  return hash !== null && SCRYPT_FIELDS.test(hash) && hashForEtcd(hash) === '';
}

/**
 * Hashes passwords off the event loop. A hash is `scrypt$N$r$p$SALT$HASH`, followed by a bcrypt hash of the same
 * password. Only an export to etcd reads the latter, and earlier releases ignore it.
 */
export class Passwords {
  readonly #maxWaiting: number;
  #running = 0;
  readonly #waiting: (() => void)[] = [];

  /** @param maxWaiting The maximum number of queued hashes. */
  constructor(maxWaiting = MAX_WAITING) {
    this.#maxWaiting = maxWaiting;
  }

  /** @throws {OverloadedError} if too many hashes are queued. */
  async hash(password: string): Promise<string> {
    const salt = randomBytes(SALT_BYTES);
    const hash = await this.#derive(password, salt, HASH_BYTES, COST);
    const forEtcd = await this.etcdHash(password);
    return ['scrypt', COST.N, COST.r, COST.p, salt.toString('base64'), hash.toString('base64')].join('$') + forEtcd;
  }

  /** The bcrypt part of a hash. @throws {OverloadedError} if too many hashes are queued. */
  etcdHash(password: string): Promise<string> {
    return this.#limited(() => hashBcrypt(password));
  }

  /**
   * Checks a password. An empty hash matches no password, but takes the same time.
   * @throws {OverloadedError} if too many hashes are queued.
   */
  async verify(password: string, hash: string): Promise<boolean> {
    if (isBcrypt(hash)) return this.#limited(() => matchesBcrypt(password, hash));
    const [, N, r, p, salt = '', encoded = ''] = hash.split('$');
    const expected = Buffer.from(encoded, 'base64');
    const cost = expected.length === 0 ? COST : { N: Number(N), r: Number(r), p: Number(p) };
    const actual = await this.#derive(password, Buffer.from(salt, 'base64'), expected.length || HASH_BYTES, cost);
    return expected.length > 0 && timingSafeEqual(actual, expected);
  }

  #derive(password: string, salt: Buffer, length: number, cost: ScryptOptions): Promise<Buffer> {
    return this.#limited(
      () =>
        new Promise<Buffer>((resolve, reject) =>
          scrypt(password, salt, length, cost, (error, hash) => (error === null ? resolve(hash) : reject(error))),
        ),
    );
  }

  async #limited<T>(work: () => Promise<T>): Promise<T> {
    if (this.#running >= MAX_RUNNING) {
      if (this.#waiting.length >= this.#maxWaiting) throw new OverloadedError('too many passwords wait to be checked');
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    } else this.#running++;
    try {
      return await work();
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#running--;
      else next();
    }
  }
}
