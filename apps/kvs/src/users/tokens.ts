import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import type { Users } from './users.js';

/** As in etcd, a token expires on a node if it is not used there for so long. */
const IDLE_MS = 300_000;
/** The cache size at which expired tokens are first removed. */
const MIN_SWEEP = 1_024;

interface Shown {
  readonly user: string;
  readonly since: number;
  readonly secret: string;
  /** When the token was last used on this node, or issued. */
  at: number;
}

/**
 * Login tokens. A token is signed with the secret of the replicated state. So every node accepts it, even one that was
 * down when it was issued, and a login writes nothing to the log. It becomes invalid if the user's password changes,
 * the user is deleted, or users are disabled. It has no permissions: the current ones apply.
 *
 * As in etcd, each node tracks the idle time of a token separately. On first use, that time counts from the issuing
 * node's timestamp.
 */
export class Tokens {
  readonly #users: () => Users;
  readonly #now: () => number;
  readonly #shown = new Map<string, Shown>();
  #sweepAt = MIN_SWEEP;

  /** @param now in milliseconds since 1970. */
  constructor(users: () => Users, now: () => number = Date.now) {
    this.#users = users;
    this.#now = now;
  }

  /** The user must exist. */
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
    let shown = this.#shown.get(token);
    if (shown?.secret !== secret) shown = read(token, secret);
    if (shown === undefined) return undefined;
    const now = this.#now();
    if (now - shown.at > IDLE_MS || users.get(shown.user)?.since !== shown.since) {
      this.#shown.delete(token);
      return undefined;
    }
    shown.at = now;
    this.#shown.set(token, shown);
    if (this.#shown.size >= this.#sweepAt) this.#sweep(now);
    return shown.user;
  }

  #sweep(now: number): void {
    for (const [token, { at }] of this.#shown) if (now - at > IDLE_MS) this.#shown.delete(token);
    this.#sweepAt = Math.max(MIN_SWEEP, 2 * this.#shown.size);
  }
}

function sign(text: string, secret: string): Buffer {
  return createHmac('sha256', secret).update(`token ${text}`).digest();
}

/** Undefined unless the token is signed with this secret. */
function read(token: string, secret: string): Shown | undefined {
  const [text = '', signature = ''] = token.split('.');
  const [given, right] = [Buffer.from(signature, 'base64url'), sign(text, secret)];
  if (given.length !== right.length || !timingSafeEqual(given, right)) return undefined;
  const [user, since, at] = JSON.parse(Buffer.from(text, 'base64url').toString()) as [string, number, number];
  return { user, since, secret, at };
}
