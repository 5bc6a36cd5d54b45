// Turns the votes at a mark into the digests of a report (rule 23).
import { quorumValue } from '../../consensus/quorum.js';
import type { Configuration } from '../../model/configuration.js';
import type { NodeId } from '../../model/ids.js';
import { areComparable, type Digest, hasSupport, MAX_DIGESTS, type Report, type Round } from './check-entry.js';

/** The digests of a replica as its vote. @param copiedAt see `Notes.copiedAt`. */
export function asVote(rounds: readonly Round[], copiedAt: number | undefined): readonly Digest[] {
  const own = rounds.flatMap(({ digests }) => digests);
  const withSupport = (support: Digest['support']): Digest[] => own.map((digest) => ({ ...digest, support }));
  return [
    ...(copiedAt === undefined ? own : withSupport('copied')),
    ...(rounds[0]?.isResumed ? withSupport('inherited') : []),
  ];
}

const countValues = (digests: readonly Digest[]): number => new Set(digests.map(({ value }) => value)).size;

export class Tally {
  readonly votes = new Map<NodeId, readonly Digest[]>();
  /** The responses of voters that wait for a decision: their digest at the mark at which they have stopped. */
  readonly waiting: Report[] = [];
  /** See `AppComparison.isRandom`. */
  isRandom = false;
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
    const isDisputed = (this.isRandom && countValues(this.#votesFor(own)) > 1) || this.#hasThreeValues(own);
    if (isDisputed && !this.hasMajority(own)) return [{ ...own, support: 'disputed' }];
    const support = limit === 'majority' && !this.hasMajority(own) ? 'leader' : limit;
    // Older builds skip the two newer supports, and warn if they differ from the first digest.
    return [...(support === 'leader' || support === 'inherited' ? [own] : []), { ...own, support }];
  }

  /**
   * Whether the voters have three values, which two builds cannot explain: at this mark, or at the one
   * at which the others have stopped. A resumed vote does not count, because a mix of two builds gives a third value.
   */
  #hasThreeValues(own: Digest): boolean {
    const unmixed = [...this.votes.values()].filter((digests) => !hasSupport({ digests }, 'inherited')).flat();
    const stopped = this.waiting.flatMap(({ mark, digests }) => (mark === this.waiting[0]?.mark ? digests : []));
    const values = Math.max(countValues(unmixed.filter((vote) => areComparable(vote, own))), 1 + countValues(stopped));
    return values >= 3;
  }

  #votesFor(digest: Digest): Digest[] {
    return [...this.votes.values()].flat().filter((vote) => areComparable(vote, digest));
  }
}
