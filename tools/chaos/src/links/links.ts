import { EventEmitter } from 'node:events';

/**
 * `open`: bytes pass. `held`: bytes wait and neither end is notified, as with an unplugged cable. `broken`:
 * connections close, and new ones fail.
 */
export type LinkState = 'open' | 'held' | 'broken';

/** The state of each directed link between two nodes. Client connections are always open. */
export class Links {
  readonly #states = new Map<string, LinkState>();
  readonly #changes = new EventEmitter().setMaxListeners(0);

  #key(from: string, to: string): string {
    return `${from} ${to}`;
  }

  state(from: string | undefined, to: string | undefined): LinkState {
    return from === undefined || to === undefined ? 'open' : (this.#states.get(this.#key(from, to)) ?? 'open');
  }

  set(from: string, to: string, state: LinkState): void {
    if (state === 'open') this.#states.delete(this.#key(from, to));
    else this.#states.set(this.#key(from, to), state);
    this.#changes.emit('change');
  }

  healAll(): void {
    this.#states.clear();
    this.#changes.emit('change');
  }

  /** Calls back after each change. */
  onChange(listener: () => void): void {
    this.#changes.on('change', listener);
  }
}
