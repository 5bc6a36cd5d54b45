import type { KeeperOptions } from '@lolraft/app/parts';
import { InitialVersion } from './initial-version.js';
import { NeededVersion } from './needed-version.js';
import type { StoreDeps } from './store-deps.js';
import { type HistoryOptions, StoreHistory } from './store-history.js';
import { StoreLeases } from './store-leases.js';

export interface StoreServicesOptions extends HistoryOptions {
  readonly leases?: Partial<KeeperOptions>;
}

/**
 * The work of one group's leader outside the state machine: it expires leases, compacts history, and raises the
 * cluster version.
 */
export class StoreServices {
  readonly leases: StoreLeases;
  readonly history: StoreHistory;
  readonly neededVersion: NeededVersion;
  readonly #initialVersion: InitialVersion;

  /** @param maxVersion See `InitialVersion`. */
  constructor(deps: StoreDeps, options: StoreServicesOptions, maxVersion?: () => number) {
    this.leases = new StoreLeases(deps, options.leases);
    this.neededVersion = new NeededVersion(deps.group, deps.clock);
    this.#initialVersion = new InitialVersion(deps, maxVersion);
    this.history = new StoreHistory(deps, options);
  }

  /** Call it on each change of role, term or leader. */
  stateChanged(): void {
    this.leases.stateChanged();
    this.#initialVersion.stateChanged();
    this.history.stateChanged();
  }

  /** Stops all timers. Idempotent. */
  close(): void {
    this.leases.close();
    this.history.close();
    this.#initialVersion.close();
  }
}
