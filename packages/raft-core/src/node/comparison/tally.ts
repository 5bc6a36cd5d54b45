// Turns the votes at a mark into the digests of a report (rule 23).
import { quorumValue } from '../../consensus/quorum.js';
import type { Configuration } from '../../model/configuration.js';
import type { NodeId } from '../../model/ids.js';
import { areComparable, type Digest, MAX_DIGESTS, type Report, type Round } from './check-entry.js';

/** The digests of a replica as its vote. @param copiedAt see `Notes.copiedAt`. */
export function asVote(rounds: readonly Round[], copiedAt: number | undefined): readonly Digest[] {
  const own = rounds.flatMap(({ digests }) => digests);
  const withSupport = (support: Digest['support']): Digest[] => own.map((digest) => ({ ...digest, support }));
  return [
    ...(copiedAt === undefined ? own : withSupport('copied')),
    ...(rounds[0]?.isResumed ? withSupport('inherited') : []),
  ];
}

const areDistinct = (digests: readonly Digest[]): boolean =>
  new Set(digests.map(({ value }) => value)).size === digests.length;

export class Tally {
  readonly votes = new Map<NodeId, readonly Digest[]>();
  /** The responses of voters that wait for a decision: their digest at the mark at which they have stopped. */
  readonly waiting: Report[] = [];
  readonly #configuration: Configuration;

  constructor(configuration: Configuration) {
    this.#configuration = configuration;
  }

  hasMajority(digest: Digest): boolean {
    const { voters, outgoing } = this.#configuration;
    const voteOf = (id: NodeId): Digest | undefined =>
      this.votes.get(id)?.find((vote) => areComparable(vote, digest) && vote.value === digest.value);
    // A copy repeats the vote of its source, so it counts only if it outvotes no voter.
    if ([...voters, ...outgoing].every(({ id }) => voteOf(id) !== undefined)) return true;
    return quorumValue(this.#configuration, (id) => ((voteOf(id)?.support ?? 'copied') === 'copied' ? 0 : 1)) > 0;
  }

  /** Whether a voter differs from `digest`. */
  hasRival(digest: Digest): boolean {
    return this.waiting.length > 0 || this.#votesFor(digest).some(({ value }) => value !== digest.value);
  }

  /** For each thing that any voter has digested: the value of the majority, if there is one. */
  byMajority(): Digest[] {
    const kinds = [...this.votes.values()].flat().filter((digest) => this.#votesFor(digest)[0] === digest);
    return kinds.slice(0, MAX_DIGESTS).map((digest) => {
      const winner = this.#votesFor(digest).find((vote) => this.hasMajority(vote));
      if (winner !== undefined) return { ...winner, support: 'majority' };
      return { ...digest, support: this.hasRival(digest) ? 'disputed' : 'unconfirmed' };
    });
  }

  /**
   * The leader's digest, which the voters only confirm.
   * @param limit the strongest support that it may get.
   */
  byLeader(own: Digest, limit: 'unconfirmed' | 'inherited' | 'majority'): Digest[] {
    if (this.#isDisputed(own)) return [{ ...own, support: 'disputed' }];
    const support = limit === 'majority' && !this.hasMajority(own) ? 'leader' : limit;
    // Older builds skip the two newer supports, and warn if they differ from the first digest.
    return [...(support === 'leader' || support === 'inherited' ? [own] : []), { ...own, support }];
  }

  /**
   * Whether no two of three or more voters agree: at this mark, or at the one at which the others have stopped.
   * A resumed vote occurs twice, and so prevents that: in a deploy, a mix of old and new code gives a third value.
   */
  #isDisputed(own: Digest): boolean {
    const votes = this.#votesFor(own);
    const stopped = this.waiting.flatMap(({ mark, digests }) => (mark === this.waiting[0]?.mark ? digests : []));
    return areDistinct(votes) && (votes.length >= 3 || (stopped.length >= 2 && areDistinct(stopped)));
  }

  #votesFor(digest: Digest): Digest[] {
    return [...this.votes.values()].flat().filter((vote) => areComparable(vote, digest));
  }
}
