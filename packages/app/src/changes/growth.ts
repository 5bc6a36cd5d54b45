// Which commands the leader accepts once the state has reached its memory limit.
import { AppError } from '@lolraft/raft-core';
import type { CommandScope } from '../machine/context.js';
import { heapBytesOfState, MEMORY_FULL, memoryText } from '../machine/memory.js';
import type { Contents } from '../machine/snapshot.js';
import { heapBytesOfRecord } from '../machine/tasks.js';
import type { StateChanges } from '../state/changes.js';
import { cloneState, storeChanges } from '../state/stored-state.js';

/** Up to this multiple of the limit, a reserve takes idempotency keys, longer numbers and the tasks of deletes. */
const RESERVE_FACTOR = 1.125;
/** The growth that the reserve allows a command. It is less than any new row or task. */
const SMALL_BYTES = 64;

interface GrowthCheckOptions {
  readonly used: number;
  readonly limit: number;
  /** The bytes of the timer that fires. */
  readonly freed: number;
  readonly storesResult: boolean;
}

/** Checks one command on a state that is at its limit. */
export class GrowthCheck {
  readonly #options: GrowthCheckOptions;

  constructor(options: GrowthCheckOptions) {
    this.#options = options;
  }

  get #hasReserve(): boolean {
    return this.#options.used < RESERVE_FACTOR * this.#options.limit;
  }

  /** Whether the command may have an outcome although it frees nothing. */
  get fitsOutcome(): boolean {
    return this.#hasReserve || !this.#options.storesResult;
  }

  /**
   * @param changes undefined for a database, whose rows are not on the heap.
   * @param key on shards: the shard key of the command.
   */
  allows({ state, tasks }: Contents, changes: StateChanges | undefined, scope: CommandScope, key = ''): boolean {
    const after = changes === undefined ? state : storeChanges(cloneState(state), changes);
    const stateGrowth = heapBytesOfState(after) - heapBytesOfState(state);
    let growth = stateGrowth - this.#options.freed;
    for (const [id, task] of scope.changes ?? [])
      growth += heapBytesOfRecord(task) - heapBytesOfRecord(tasks.get(key, id));
    if (this.#hasReserve) return stateGrowth < 0 || growth <= SMALL_BYTES;
    return growth < 0 || (growth === 0 && this.fitsOutcome);
  }

  refusal(command: string): AppError {
    return new AppError(MEMORY_FULL, memoryText('has reached', this.#options.limit, `${command} cannot add to it`));
  }
}
