import { type Clock, NotLeaderError, type RaftGroup } from '@lolraft/raft-core';

/** The parts of a group that `Leadership` uses. */
export type LeadershipGroup = Pick<RaftGroup, 'read' | 'consensusState' | 'failure'>;

/** Checks whether this node leads the group, either from local state or with a quorum. */
export class Leadership {
  readonly #group: LeadershipGroup;
  readonly #query: Uint8Array;
  readonly #clock: Clock;
  /** The scheduled confirmation. All callers that arrive before it starts share it. */
  #next: Promise<void> | undefined;
  #confirmations = 0;

  /** @param query A cheap query that succeeds in any state. */
  constructor(group: LeadershipGroup, query: Uint8Array, clock: Clock) {
    this.#group = group;
    this.#query = query;
    this.#clock = clock;
  }

  /** The current term if this node considers itself leader; otherwise undefined. */
  get term(): number | undefined {
    const { role, term } = this.#state;
    return role === 'leader' && this.#group.failure === undefined ? term : undefined;
  }

  get #state(): Pick<LeadershipGroup['consensusState'], 'role' | 'term' | 'leaderElsewhere'> {
    // eslint-disable-next-line no-restricted-properties -- callers may implement the released type `LeadershipGroup`
    return this.#group.consensusState;
  }

  /** The number of reads made to confirm leadership. */
  get confirmations(): number {
    return this.#confirmations;
  }

  notLeader(): NotLeaderError {
    return new NotLeaderError(this.#state.leaderElsewhere);
  }

  /** @throws {NotLeaderError} */
  require(): number {
    const { term } = this;
    if (term === undefined) throw this.notLeader();
    return term;
  }

  /**
   * Confirms that this node was leader at some point after the call. All calls in one event loop turn share one
   * linearizable read. When it resolves, the state machine has applied everything that any leader acknowledged
   * earlier, and an entry of this node's term.
   * @returns the term.
   * @throws {NotLeaderError} if this node is not the leader, or its term has changed meanwhile.
   */
  async confirm(): Promise<number> {
    const term = this.require();
    this.#next ??= new Promise<void>((resolve, reject) => {
      this.#clock.defer(() => {
        this.#next = undefined;
        this.#confirmations++;
        this.#group.read(this.#query, { level: 'linearizable' }).then(() => resolve(), reject);
      });
    });
    await this.#next;
    // A node becomes leader at most once per term, so an unchanged term means uninterrupted leadership.
    if (this.term !== term) throw this.notLeader();
    return term;
  }
}
