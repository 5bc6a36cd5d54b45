import { DeadlineExceededError, type RaftError } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import type { Clock } from '../../ports/clock.js';
import { bounded, type Settle } from '../calls/bounded-call.js';
import type { WaitOptions } from '../calls/call-options.js';

const NO_LEADER = 'no leader was known in time: check that a majority of the voters runs, and is connected';

/** The calls that wait until this replica knows a leader. */
export class LeaderWaiters {
  readonly #clock: Clock;
  readonly #waiters = new Set<Settle<NodeId>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(options: WaitOptions): Promise<NodeId> {
    return new Promise((resolve, reject) => {
      const waiter = bounded<NodeId>(this.#clock, options, 'not_applied', {
        resolve: (leader) => {
          this.#waiters.delete(waiter);
          resolve(leader);
        },
        reject: (error) => {
          this.#waiters.delete(waiter);
          reject(error.code === 'DEADLINE_EXCEEDED' ? new DeadlineExceededError('not_applied', NO_LEADER) : error);
        },
      });
      this.#waiters.add(waiter);
    });
  }

  leaderChanged(leader: NodeId | undefined): void {
    if (leader !== undefined) for (const waiter of this.#waiters) waiter.resolve(leader);
  }

  failAll(error: RaftError): void {
    for (const waiter of this.#waiters) waiter.reject(error);
  }
}
