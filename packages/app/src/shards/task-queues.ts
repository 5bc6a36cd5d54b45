import type { Replica } from '../host/replica.js';
import { isTask } from '../machine/tasks.js';
import { entriesOf, type ShardKeyRange, shardKeysIn } from './shard-keys.js';

/** Tasks whose queue is updated in one turn of the event loop. */
const TASKS_PER_TURN = 500;

/** Keeps only the tasks of served keys in the queues. Until it has caught up, the scheduler skips the others. */
export class TaskQueues {
  readonly #replica: Replica;
  readonly #serves: (key: string) => boolean;
  /** Ranges whose tasks may be in the queues although they are not served, or the other way round. */
  readonly #staleRanges: ShardKeyRange[] = [];

  constructor(replica: Replica, serves: (key: string) => boolean) {
    this.#replica = replica;
    this.#serves = serves;
  }

  /** Call when the group has started or stopped serving these ranges. */
  update(ranges: readonly ShardKeyRange[]): void {
    const { machine, scheduler, host } = this.#replica;
    const { tasks } = machine;
    this.#staleRanges.push(...ranges);
    scheduler?.wake();
    let left = TASKS_PER_TURN;
    for (let range = this.#staleRanges.shift(); range !== undefined; range = this.#staleRanges.shift())
      for (const key of shardKeysIn([tasks.byId], range)) {
        if (left <= 0 && host !== undefined) {
          this.#staleRanges.unshift({ from: key, to: range.to });
          host.clock.defer(() => this.update([]));
          return;
        }
        const isServed = this.#serves(key);
        for (const [, record] of entriesOf(tasks.byId, key)) {
          if (isTask(record)) tasks.setQueued(record, isServed);
          left--;
        }
      }
  }
}
