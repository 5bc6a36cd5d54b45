import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src');
const kvs = mutantsOf('apps/kvs/src');
const IN_TIME = 'one call never stops a node';
const HISTORY = 'kvs: a historical read sees the state at its revision';
const QUOTA = 'kvs: a full state takes deletes, and no node dies of it';

/** Faults by which a valid call stalls a node, or a large state crashes it. */
export const SIZE: readonly Mutant[] = [
  core(
    'oversized-entry-is-resent-forever',
    'an entry over the limits reaches everybody by a snapshot',
    'consensus/replication/replication',
    'if (byteLength <= s.maxMessageBytes) return true;',
    'if (byteLength > 0) return true;',
  ),
  core('long-response-is-not-time-sliced', IN_TIME, 'node/app/steps', 'if (clock.now() >= end) return undefined;', ''),
  core(
    'all-ready-reads-run-in-one-turn',
    IN_TIME,
    'node/group/group-reads',
    'this.#queryReady(host.now() + SLICE_MS);',
    'this.#queryReady(Infinity);',
  ),
  core(
    'app-runs-abandoned-queries',
    IN_TIME,
    'node/group/group-reads',
    'if (this.#queue.isRunning(read)) {\n        try {',
    'if (read.deadline > 0) {\n        try {',
  ),
  core('responses-ignore-backpressure', IN_TIME, 'node/group/group-reads', '?? read.caller.room?.();', '?? undefined;'),
  kvs(
    'a-query-goes-on-with-what-is-applied-meanwhile',
    'port: a response reflects one state',
    'machine/app',
    'if (this.#store === store) this.#store = store.clone();',
    '',
  ),
  kvs(
    'historical-key-has-its-current-value',
    HISTORY,
    'machine/history/revision-view',
    'const version = this.#store.history.at(newest, this.#revision);',
    'const version = newest;',
  ),
  kvs(
    'historical-keys-are-skipped',
    HISTORY,
    'machine/history/revision-view',
    'if (this.count({ from, to: next }) > 0) high = middle;',
    'if (this.count({ from, to: next }) > 1) high = middle;',
  ),
  kvs('a-full-state-takes-no-deletes', QUOTA, 'machine/quota', 'if (growth === 0) return;', ''),
  kvs(
    'pending-writes-use-no-quota',
    QUOTA,
    'machine/quota',
    'used + this.#reserved + this.#reservedBefore + growth',
    'used + growth',
  ),
  kvs(
    'a-put-is-let-in-although-history-frees-too-little',
    QUOTA,
    'machine/quota',
    'missing > 0 && !this.#freeSpace(missing)',
    'missing > 0 && this.#freeSpace(missing)',
  ),
  kvs(
    'a-restored-store-gives-revisions-of-the-old-one-again',
    'kvs: revisions never repeat, also over a restore',
    'machine/state/store',
    'yield* this.compact(revision, budget);',
    'yield* this.compact(0, budget);',
  ),
  kvs(
    'a-second-restore-repeats-the-revisions-of-the-first',
    'kvs: revisions never repeat, also over a restore',
    'machine/state/new-revisions',
    'time > revision ? time :',
    'time > revision ? revision + GAP :',
  ),
  kvs(
    'a-store-with-long-revisions-gets-a-short-number',
    'kvs: revisions never repeat, also over a restore',
    'machine/app',
    ' && this.#store.revision < LONG_REVISIONS;',
    ';',
  ),
  kvs(
    'long-revisions-in-the-unapplied-log-are-overlooked',
    'kvs: revisions never repeat, also over a restore',
    'machine/state/logged-advance',
    'this.isLong ||= number >= LONG_REVISIONS;',
    '',
  ),
  kvs(
    'short-numbers-grow-slower-than-a-lost-cluster-writes',
    'kvs: revisions never repeat, also over a restore',
    'machine/state/new-revisions',
    'const SHORT_PER_MS = 35;',
    'const SHORT_PER_MS = 34;',
  ),
  kvs(
    'revisions-fall-to-the-number-of-a-slow-clock',
    'kvs: revisions never fall',
    'machine/app',
    'advanceTo(firstNewRevision(this.#store.revision, time), budget)',
    'advanceTo(time, budget)',
  ),
  kvs(
    'a-restore-forgets-the-long-revisions-of-its-archive',
    'kvs: revisions never repeat, also over a restore',
    'machine/snapshot/restored-state',
    'Math.max(former.revision, minRevision)',
    'former.revision',
  ),
  kvs(
    'an-overwritten-command-hides-a-deletion-from-watches',
    'watches: no change is missing, none comes twice, all are in order',
    'machine/state/logged-advance',
    ' && last.terms.has(term)',
    '',
  ),
  kvs(
    'an-unapplied-command-hides-a-deletion-from-watches',
    'watches: no change is missing, none comes twice, all are in order',
    'machine/state/logged-advance',
    ' && index >= last.index',
    '',
  ),
  kvs(
    'a-shard-gets-short-revisions',
    'kvs: revisions never repeat, also over a restore',
    'shards/sharded-app',
    'longRevisions: true',
    'longRevisions: false',
  ),
  core(
    'a-restored-node-leads-before-it-has-its-state',
    'kvs: revisions stay below 10^14 after a restore',
    'consensus/election/first-entries',
    's.identity.restoreNeedsState === true',
    'false',
  ),
  core(
    'a-leader-that-fails-after-a-restore-loses-the-command',
    'kvs: revisions never repeat, also over a restore',
    'consensus/election/first-entries',
    'configurations.at(index).index !== index',
    'configurations.at(index).index >= 0',
  ),
];
