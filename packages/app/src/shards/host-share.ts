import { Semaphore } from '@lolraft/raft-core/internal';
import type { SharedHost } from '../changes/shared-host.js';
import type { Workers } from '../host/workers.js';

interface Host extends Omit<SharedHost, 'otherBytes'> {
  /** The heap bytes of all groups of the host. */
  bytes: number;
}

/** Each host by its workers, which all its groups share. */
const hosts = new WeakMap<Workers, Host>();

/** One group's share of the heap of its host, and of the turns to migrate. */
export class HostShare implements SharedHost {
  readonly invitations: Semaphore;
  readonly migrations: Semaphore;
  readonly start: SharedHost['start'];
  readonly #host: Host;
  #bytes = 0;

  constructor(workers: Workers) {
    const host = hosts.get(workers) ?? {
      invitations: new Semaphore(1),
      migrations: new Semaphore(1),
      start: { hasEnded: false },
      bytes: 0,
    };
    hosts.set(workers, host);
    this.#host = host;
    ({ invitations: this.invitations, migrations: this.migrations, start: this.start } = host);
  }

  otherBytes(): number {
    return this.#host.bytes - this.#bytes;
  }

  /** Records the heap bytes that the group's state takes now. */
  setBytes(bytes: number): void {
    this.#host.bytes += bytes - this.#bytes;
    this.#bytes = bytes;
  }
}
