// A follower forwards each renewal of a lease to the leader. If only the link between those two is broken, the renewal
// hangs or finds no leader, while the leader goes on and ends the lease. etcd's clients do not move their stream in
// time, and some never do. So there are these rules:
//
// 1. A renewal that has no response after `RELAY_DELAY_MS` is also sent to the other voters, which forward it. That is
//    repeated while the direct attempt lasts. A second renewal does no harm.
// 2. The first success counts. Only the direct attempt reports a failure, so the relay never delays one.
// 3. A relayed renewal is not relayed again. Each node on its way checks the caller as for a forwarded call.
import { AnyClientTransport } from '@lolraft/cli/internal';
import type { AppSecurity } from '@lolraft/cli/serve';
import { RaftError, type RaftGroup, systemClock, UnavailableError } from '@lolraft/raft-core';
import { Forwarder, DEFAULT_HOST_LIMITS, waitFor } from '@lolraft/raft-core/internal';
import type { Lessor } from '../../../service/local-store.js';
import { EtcdError } from '../errors.js';
import { LEASE_RELAY_SERVICE } from './relay-service.js';

/** The wait before a relay. It is short enough for the minimum TTL of 2 s, which clients renew after a third of it. */
const RELAY_DELAY_MS = 250;
/** The timeout of a relayed renewal, since another voter may itself wait for a leader that has gone. */
const RELAY_TIMEOUT_MS = 2_000;

/**
 * Runs a renewal directly, and also through the other voters if it is slow (rules 1 and 2).
 * @param direct The direct attempt. It may stop retrying once `isDone` returns true.
 */
export async function withRelay<T>(
  direct: (isDone: () => boolean) => Promise<T>,
  relayed: () => Promise<T>,
): Promise<T> {
  const done = new AbortController();
  const attempt = direct(() => done.signal.aborted);
  const relay = async (): Promise<T> => {
    for (;;) {
      await waitFor(systemClock(), RELAY_DELAY_MS, done.signal);
      if (done.signal.aborted) return attempt;
      try {
        return await relayed();
      } catch (error) {
        if (!(error instanceof RaftError || error instanceof EtcdError)) throw error;
      }
    }
  };
  try {
    return await Promise.race([attempt, relay()]);
  } finally {
    // Without a reason, `abort` would create an error for each call.
    done.abort(null);
  }
}

/** Sends renewals to the other voters of a group. It dials only when one is needed. */
export class LeaseRelay {
  readonly #group: RaftGroup;
  readonly #forwarder: Forwarder;

  /** @param security The node's TLS settings, not those of etcd's port. */
  constructor(group: RaftGroup, security: Pick<AppSecurity, 'tls' | 'onTls'>) {
    const transport = new AnyClientTransport(security.tls);
    security.onTls((tls) => transport.reload(tls));
    this.#group = group;
    this.#forwarder = new Forwarder({ transport }, () => DEFAULT_HOST_LIMITS, systemClock());
  }

  /** A lessor that calls all other voters with this token, and returns the first response. */
  lessor(credential?: string): Lessor {
    return async (method, payload) => {
      const { id, membership } = this.#group.status();
      const voters = membership.members.filter((member) => member.id !== id && member.role !== 'learner');
      this.#forwarder.keep(new Set(voters.map(({ address }) => address)));
      const request = { type: 'invoke', service: LEASE_RELAY_SERVICE, method, payload } as const;
      const calls = voters.flatMap(
        (voter) => this.#forwarder.to(voter, undefined)?.(request, { credential, timeout: RELAY_TIMEOUT_MS }) ?? [],
      );
      try {
        return (await Promise.any(calls)).value;
      } catch (error) {
        throw new UnavailableError('no other voter has renewed the leases', 'unknown', error);
      }
    };
  }

  close(): Promise<void> {
    return this.#forwarder.close();
  }
}
