import { quorumValue } from '../../consensus/quorum.js';
import type { Configuration } from '../../model/configuration.js';
import type { NodeId } from '../../model/ids.js';
import { areComparable, type Digest, MAX_DIGESTS } from './check-entry.js';

/**
 * One digest for each thing that any voter has digested, with its support among the voters (rule 23).
 * @param votes of each voter its complete digest of the results first.
 */
export function tally(configuration: Configuration, votes: ReadonlyMap<NodeId, readonly Digest[]>): Digest[] {
  const all = [...votes.values()].flat();
  const hasMajority = (digest: Digest): boolean =>
    quorumValue(configuration, (id) =>
      votes.get(id)?.some((vote) => areComparable(vote, digest) && vote.value === digest.value) === true ? 1 : 0,
    ) > 0;
  // If a voter has the results of the majority, it also has their part after its snapshot.
  const parts = [...votes.values()].flatMap(([complete, ...others]) =>
    complete?.kind === 'results' && hasMajority(complete) ? others.filter(({ kind }) => kind === 'results') : [],
  );
  const tallied: Digest[] = [];
  for (const digest of all) {
    if (tallied.some((other) => areComparable(other, digest))) continue;
    const rivals = all.filter((other) => areComparable(other, digest));
    const winner = rivals.find(hasMajority) ?? rivals.find((rival) => parts.includes(rival));
    if (winner !== undefined) tallied.push({ ...winner, support: 'majority' });
    else if (rivals.every(({ value }) => value === digest.value)) tallied.push({ ...digest, support: 'unconfirmed' });
    else tallied.push({ ...digest, support: 'disputed' });
  }
  return tallied.slice(0, MAX_DIGESTS);
}
