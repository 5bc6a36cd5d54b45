import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import type { Users } from './users.js';

/** As in etcd, a token expires on a node if it is not used there for this long. */
const IDLE_MS = 300_000;
/** The cache size at which expired tokens are first removed. */
const MIN_SWEEP = 1_024;

interface TokenInfo {
  readonly user: string;
  readonly since: number;
  readonly secret: string;
  /** When the token was last used on this node, or issued. */
  at: number;
}

/**
 * Login tokens. A token is signed with the secret of the replicated state. So every node accepts it, even one that was
 * down when it was issued, and no token is written to the log. It becomes invalid if the user's password changes,
 * the user is deleted, or users are disabled. It has no permissions: the current ones apply.
 *
 * As in etcd, each node tracks the idle time of a token separately. On first use, that time counts from the issuing
 * node's timestamp.
 */
export class Tokens {
  readonly #users: () => Users;
  readonly #now: () => number;
  readonly #cache = new Map<string, TokenInfo>();
  #sweepAt = MIN_SWEEP;

  /** @param now in milliseconds since 1970. */
  constructor(users: () => Users, now: () => number = Date.now) {
    this.#users = users;
    this.#now = now;
  }

  /** Creates a token for a user, which must exist. */
  issue(user: string): string {
    const users = this.#users();
    const head = [user, users.users.get(user)?.since, this.#now(), randomBytes(8).toString('hex')];
    const text = Buffer.from(JSON.stringify(head)).toString('base64url');
    return `${text}.${sign(text, users.secret ?? '').toString('base64url')}`;
  }

  /** The user of a token; undefined if the token is invalid or expired. */
  userOf(token: string): string | undefined {
    const { secret, users } = this.#users();
    if (secret === undefined) return undefined;
    let info = this.#cache.get(token);
    if (info?.secret !== secret) info = read(token, secret);
    if (info === undefined) return undefined;
    const now = this.#now();
    if (now - info.at > IDLE_MS || users.get(info.user)?.since !== info.since) {
      this.#cache.delete(token);
      return undefined;
    }
    info.at = now;
    this.#cache.set(token, info);
    if (this.#cache.size >= this.#sweepAt) this.#sweep(now);
    return info.user;
  }

  #sweep(now: number): void {
    for (const [token, { at }] of this.#cache) if (now - at > IDLE_MS) this.#cache.delete(token);
    this.#sweepAt = Math.max(MIN_SWEEP, 2 * this.#cache.size);
  }
}

function sign(text: string, secret: string): Buffer {
  return createHmac('sha256', secret).update(`token ${text}`).digest();
}

/** Decodes a token. Returns undefined unless it is signed with this secret. */
function read(token: string, secret: string): TokenInfo | undefined {
  const [text = '', signature = ''] = token.split('.');
  const [actual, expected] = [Buffer.from(signature, 'base64url'), sign(text, secret)];
  if (actual.length !== expected.length || !timingSafeEqual(actual, expected)) return undefined;
  const [user, since, at] = JSON.parse(Buffer.from(text, 'base64url').toString()) as [string, number, number];
  return { user, since, secret, at };
}
