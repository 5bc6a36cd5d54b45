import type { LockEvent, LockListener } from '../machine/index.js';

/**
 * Distributes the events of a node's state machine. Pass `listener` to the `LockApp` before the node is created.
 * Watchers are notified in log order, after each command and before the next one is applied.
 */
export class LockFeed {
  readonly #watchers = new Set<LockListener>();
  #index = 0;

  readonly listener: LockListener = (index: number, events: readonly LockEvent[]): void => {
    this.#index = index;
    for (const watcher of this.#watchers) watcher(index, events);
  };

  /** The token (see `takeToken`) of the last command or snapshot that produced events. */
  get index(): number {
    return this.#index;
  }

  /** Subscribes a watcher, which must not throw. Returns a function that unsubscribes. */
  watch(watcher: LockListener): () => void {
    this.#watchers.add(watcher);
    return () => {
      this.#watchers.delete(watcher);
    };
  }
}
