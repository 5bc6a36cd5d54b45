import type { GroupId, RaftHost } from '@lolraft/raft-core';
import { STATS_QUERY } from '../../machine/state/stats-query.js';

/** Clients are not notified of a shorter loss of the leader: most elections are over by then. */
export const GRACE_MS = 1_000;
/** How often a node checks that it can catch up with the leader, and the timeout of that check. */
const CHECK_MS = 5_000;
const CHECK_TIMEOUT_MS = 15_000;

/**
 * Tracks whether a node receives writes: it knows a leader, and keeps up with it. A watch on a node without this
 * contact would wait forever.
 */
export class LeaderContact {
  readonly #host: RaftHost;
  readonly #group: GroupId;
  readonly #onChange: (exists: boolean) => void;
  readonly #probe: Uint8Array;
  #knowsLeader: boolean;
  #keepsUp = true;
  #reported: boolean;
  /** Runs from the loss of the leader until that is reported. */
  #grace: NodeJS.Timeout | undefined;
  readonly #checks: NodeJS.Timeout;
  #isChecking = false;
  readonly #unsubscribe: () => void;

  /**
   * @param onChange Called when the contact is lost or regained.
   * @param probe A cheap query that every state can serve.
   * @throws {GroupNotFoundError}
   */
  constructor(host: RaftHost, group: GroupId, onChange: (exists: boolean) => void, probe = STATS_QUERY) {
    this.#host = host;
    this.#group = group;
    this.#onChange = onChange;
    this.#probe = probe;
    this.#knowsLeader = host.group(group).status().leader !== undefined;
    this.#reported = this.#knowsLeader;
    this.#checks = setInterval(() => void this.#check(), CHECK_MS).unref();
    this.#unsubscribe = host.events.on('state', (event) => {
      if (event.group === group) this.#leaderChanged(event.leader !== undefined);
    });
  }

  get exists(): boolean {
    return this.#reported;
  }

  #leaderChanged(knowsLeader: boolean): void {
    if (knowsLeader) {
      clearTimeout(this.#grace);
      this.#grace = undefined;
      this.#knowsLeader = true;
      this.#update();
    } else
      this.#grace ??= setTimeout(() => {
        this.#grace = undefined;
        this.#knowsLeader = false;
        this.#update();
      }, GRACE_MS).unref();
  }

  /** Never rejects. */
  async #check(): Promise<void> {
    if (this.#isChecking || !this.#knowsLeader) return;
    this.#isChecking = true;
    try {
      await this.#host.group(this.#group).read(this.#probe, { timeout: CHECK_TIMEOUT_MS });
      this.#keepsUp = true;
    } catch {
      this.#keepsUp = false;
    }
    this.#isChecking = false;
    this.#update();
  }

  #update(): void {
    const exists = this.#knowsLeader && this.#keepsUp;
    if (exists === this.#reported) return;
    this.#reported = exists;
    this.#onChange(exists);
  }

  end(): void {
    clearInterval(this.#checks);
    clearTimeout(this.#grace);
    this.#unsubscribe();
  }
}
