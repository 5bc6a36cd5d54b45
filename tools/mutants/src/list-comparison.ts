import { mutantsOf, type Mutant } from './mutant.js';

const core = mutantsOf('packages/raft-core/src');
const RULE = 'rule 23';

/** Faults in the comparison of replicas, and in their repair. */
export const COMPARISON: readonly Mutant[] = [
  core(
    'a-single-digest-is-a-majority',
    RULE,
    'node/comparison/tally',
    'rivals.find(hasMajority) ??',
    'rivals.find(hasMajority) ?? rivals[0] ??',
  ),
  core(
    'a-dispute-overwrites-a-replica',
    RULE,
    'node/comparison/divergence',
    'const repairing = mayRepair && finding.isOutvoted;',
    'const repairing = mayRepair;',
  ),
  core(
    'a-diverged-replica-serves-reads',
    RULE,
    'node/group-reads',
    'if (refusal !== undefined) return refusal;',
    'if (refusal !== undefined && failure !== undefined) return refusal;',
  ),
  core(
    'a-diverged-leader-offers-its-snapshot',
    RULE,
    'consensus/snapshot-offers',
    'l.round < p.offerRound || s.divergence !== undefined',
    'l.round < p.offerRound',
  ),
  core(
    'a-diverged-replica-serves-its-snapshot',
    RULE,
    'node/snapshots/serving',
    ' || this.#site.comparison.refusal !== undefined',
    '',
  ),
  core(
    'a-restart-forgets-a-divergence',
    RULE,
    'consensus/divergence',
    's.divergence.isDurable = true;',
    's.divergence.isDurable = false;',
  ),
  core(
    'an-old-snapshot-repairs-a-replica',
    RULE,
    'consensus/snapshots',
    'Math.max(snapshot.index, divergence?.needed ?? 0)',
    'Math.max(snapshot.index, divergence?.index ?? 0)',
  ),
  core('a-replay-serves-before-it-is-compared', RULE, 'node/group-reads', ' && !this.#site.comparison.isVerifying', ''),
  core(
    'a-wrong-replay-becomes-a-snapshot',
    RULE,
    'node/snapshots/taking',
    '!this.#site.comparison.blocksSnapshot(this.#isAsked)',
    'this.#site.comparison.refusal === undefined',
  ),
  core(
    'a-mark-within-a-batch-has-no-digest-of-the-state',
    RULE,
    'node/comparison/replica-digests',
    'return batch.slice(batch.firstIndex, index);',
    'return batch;',
  ),
  core(
    'a-copy-counts-in-the-tally',
    RULE,
    'node/comparison/tally',
    "=== 'copied' ? 0 : 1",
    "=== 'copied' && !voteOf(id) ? 0 : 1",
  ),
  core('a-copy-is-not-noted', RULE, 'consensus/state', 'this.copiedAt = record.index;', ''),
  core('a-copy-is-forgotten-at-a-restart', RULE, 'consensus/state', 'this.copiedAt = copiedAt;', 'void copiedAt;'),
  core(
    'a-copy-votes-as-a-follower',
    RULE,
    'node/comparison/comparison',
    'asVote(round.digests, state.copiedAt)',
    'asVote(round.digests, undefined)',
  ),
  core(
    'a-copy-votes-as-the-leader',
    RULE,
    'node/comparison/check-writer',
    'asVote(own, copiedAt)',
    'asVote(own, copiedAt === 0 ? 0 : undefined)',
  ),
  core('a-copy-is-never-confirmed', RULE, 'consensus/divergence', 's.copiedAt = undefined;', ''),
];
