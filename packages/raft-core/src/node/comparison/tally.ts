import { quorumValue } from '../../consensus/quorum.js';
import type { Configuration } from '../../model/configuration.js';
import type { NodeId } from '../../model/ids.js';
import { areComparable, type Digest, MAX_DIGESTS } from './check-entry.js';

/** The digests of a replica as its vote. @param copiedAt see `Notes.copiedAt`. */
export function asVote(digests: readonly Digest[], copiedAt: number | undefined): readonly Digest[] {
  return copiedAt === undefined ? digests : digests.map((digest) => ({ ...digest, support: 'copied' }));
}

/** One digest for each thing that any voter has digested, with its support among the voters (rule 23). */
export function tally(configuration: Configuration, votes: ReadonlyMap<NodeId, readonly Digest[]>): Digest[] {
  const all = [...votes.values()].flat();
  const voters = [...configuration.voters, ...configuration.outgoing];
  const hasMajority = (digest: Digest): boolean => {
    const voteOf = (id: NodeId): Digest | undefined =>
      votes.get(id)?.find((vote) => areComparable(vote, digest) && vote.value === digest.value);
    // A copy repeats the vote of its source, so it counts only if it outvotes no voter.
    const isUnanimous = voters.every(({ id }) => voteOf(id) !== undefined);
    return (
      isUnanimous || quorumValue(configuration, (id) => ((voteOf(id)?.support ?? 'copied') === 'copied' ? 0 : 1)) > 0
    );
  };
  const tallied: Digest[] = [];
  for (const digest of all) {
    if (tallied.some((other) => areComparable(other, digest))) continue;
    const rivals = all.filter((other) => areComparable(other, digest));
    const winner = rivals.find(hasMajority);
    if (winner !== undefined) tallied.push({ ...winner, support: 'majority' });
    else if (rivals.every(({ value }) => value === digest.value)) tallied.push({ ...digest, support: 'unconfirmed' });
    else tallied.push({ ...digest, support: 'disputed' });
  }
  return tallied.slice(0, MAX_DIGESTS);
}
