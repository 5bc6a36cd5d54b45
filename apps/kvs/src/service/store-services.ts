import type { KeeperOptions } from '@lolraft/app/parts';
import type { StoreDeps } from './store-deps.js';
import { type HistoryOptions, StoreHistory } from './store-history.js';
import { StoreLeases } from './store-leases.js';

export interface StoreServicesOptions extends HistoryOptions {
  readonly leases?: Partial<KeeperOptions>;
}

/** The work of one group's leader outside the state machine: it expires leases and compacts history. */
export class StoreServices {
  readonly leases: StoreLeases;
  readonly history: StoreHistory;

  constructor(deps: StoreDeps, options: StoreServicesOptions) {
    this.leases = new StoreLeases(deps, options.leases);
    this.history = new StoreHistory(deps, options);
  }

  /** Starts or stops the leader's work. Call it on each change of role, term or leader. */
  stateChanged(): void {
    this.leases.stateChanged();
    this.history.stateChanged();
  }

  /** Stops all timers. Idempotent. */
  close(): void {
    this.leases.close();
    this.history.close();
  }
}
