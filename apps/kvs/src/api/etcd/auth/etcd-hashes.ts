// A password that a release before 0.5.0 has set has no hash that etcd can check. Only a login reveals the password.
//
// 1. A successful login adds that hash, once the cluster version allows it. A change of the password wins over it.
// 2. Adding a hash never fails a login, and delays it only briefly. An export waits for this node's pending additions.
// 3. An export names the users that still lack the hash. They are locked out in etcd, and unchanged in kvs.
import { systemClock } from '@lolraft/raft-core';
import { errorMessage, waitAtMost } from '@lolraft/raft-core/internal';
import { lacksEtcdHash, type Passwords } from '../../../machine/users/passwords.js';
import { ETCD_HASH_SINCE, type UserChange } from '../../../machine/users/user-change.js';
import type { Users } from '../../../machine/users/users.js';
import { listed, quoted } from '../backup/import/messages.js';

/** The longest that a login waits for its hash to be added. etcdctl gives a login two seconds. */
const LOGIN_DELAY_MS = 1_000;

export interface EtcdHashesDeps {
  readonly passwords: Pick<Passwords, 'etcdHash'>;
  readonly clusterVersion: () => number;
  /** Writes a change on behalf of the node. */
  readonly write: (change: UserChange) => Promise<unknown>;
  readonly warn: (text: string) => void;
}

export class EtcdHashes {
  readonly #deps: EtcdHashesDeps;
  /** The additions in progress, by user name, so that a burst of logins hashes and writes once. */
  readonly #adding = new Map<string, Promise<void>>();

  constructor(deps: EtcdHashesDeps) {
    this.#deps = deps;
  }

  /** Adds a missing hash for etcd. Never rejects. @param hash The stored hash, which the password has matched. */
  async addAtLogin(user: string, hash: string, password: string): Promise<void> {
    if (!lacksEtcdHash(hash) || this.#deps.clusterVersion() < ETCD_HASH_SINCE) return;
    const adding = this.#adding.get(user) ?? this.#add(user, hash, password).finally(() => this.#adding.delete(user));
    this.#adding.set(user, adding);
    await waitAtMost(systemClock(), adding, LOGIN_DELAY_MS);
  }

  async #add(user: string, hash: string, password: string): Promise<void> {
    const { passwords, write, warn } = this.#deps;
    try {
      await write({ type: 'addEtcdHash', user, hash, forEtcd: await passwords.etcdHash(password) });
    } catch (error) {
      warn(`adding a password hash for etcd failed, so ${quoted(user)}'s next login retries: ${errorMessage(error)}`);
    }
  }

  /** Waits until the additions that have begun are written, or have failed. */
  async settled(): Promise<void> {
    await Promise.all(this.#adding.values());
  }

  /** Warns of the users in an export whose passwords etcd cannot check (rule 3). */
  warnOfMissing({ users }: Users): void {
    const names = users.toArray().flatMap(([name, { password }]) => (lacksEtcdHash(password) ? [name] : []));
    if (names.length === 0) return;
    const { clusterVersion, warn } = this.#deps;
    const raise = clusterVersion() < ETCD_HASH_SINCE ? ' after "raftctl cluster-version raise"' : '';
    warn(
      `the snapshot is a whole backup of kvs, but etcd cannot check the passwords of ${listed(names)}. Before a move ` +
        `to etcd, let each log in to kvs${raise}, or use "etcdctl user passwd". Then save again`,
    );
  }
}
