import { type AppHost, InvalidArgumentError, NotLeaderError } from '@lolraft/raft-core';

/** Milliseconds for the read that confirms a leadership. A leader without a quorum steps down before that. */
const CONFIRM_TIMEOUT = 30_000;

/** What `Leadership` does for a `RaftGroup`, for an `AppHost`. */
export class HostLeadership {
  readonly #host: AppHost;
  #led: { readonly term: number; readonly signal: AbortSignal } | undefined;

  constructor(host: AppHost) {
    if (typeof (host as Partial<AppHost> | undefined)?.readState !== 'function')
      throw new InvalidArgumentError('LeaseKeeper.attach needs the AppHost that attachToHost gets');
    this.#host = host;
  }

  /** Calls `changed` whenever `term` has changed. */
  follow(changed: () => void): void {
    this.#host.onLeadership((term, signal) => {
      this.#led = { term, signal };
      signal.addEventListener('abort', changed, { once: true });
      changed();
    });
  }

  readonly term = (): number | undefined => (this.#led?.signal.aborted === false ? this.#led.term : undefined);

  readonly notLeader = (): NotLeaderError => new NotLeaderError(this.#host.leaderElsewhere?.());

  /** See `Leadership.confirm`. */
  readonly confirm = async (): Promise<number> => {
    const term = this.term();
    if (term !== undefined) await this.#host.readState?.('linearizable', CONFIRM_TIMEOUT, () => undefined);
    if (term === undefined || this.term() !== term) throw this.notLeader();
    return term;
  };
}
