import { mutantsOf, type Mutant } from './mutant.js';

const core = mutantsOf('packages/raft-core/src');
const RULE = 'rule 23';

/** Faults in the comparison of replicas, and in their repair. */
export const COMPARISON: readonly Mutant[] = [
  core(
    'a-dispute-about-results-is-not-checked-again',
    RULE,
    'node/comparison/check-writer',
    ' || this.#needsStateCheck(digests)',
    '',
  ),
  core('unconfirmed-results-are-not-checked-again', RULE, 'node/comparison/check-writer', " || !has('majority')", ''),
  core(
    'any-replay-ends-a-repair',
    RULE,
    'node/comparison/divergence',
    'fingerprint(digest) === expected',
    'fingerprint(digest) === expected || true',
  ),
  core(
    'no-replay-ends-a-repair',
    RULE,
    'node/comparison/divergence',
    'fingerprint(digest) === expected',
    'fingerprint(digest) === expected && false',
  ),
  core(
    'a-replay-that-is-outvoted-earlier-ends-a-repair',
    RULE,
    'node/comparison/divergence',
    'repairing && this.#isReplaying',
    'false',
  ),
  core(
    'a-replay-skips-the-state-at-which-it-was-outvoted',
    RULE,
    'node/comparison/replica-digests',
    'index === this.#deps.consensus.state.divergence?.mark',
    'false',
  ),
  core(
    'an-outvoted-replica-serves-during-its-replay',
    RULE,
    'node/comparison/comparison',
    'if (this.#replayEnd !== undefined)',
    'if (false)',
  ),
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
    'consensus/state',
    'outdated: this.isOldCopy, diverged,',
    'outdated: this.isOldCopy,',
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
];
