import { mutantsOf, type Mutant } from './mutant.js';

const kvs = mutantsOf('apps/kvs/src');
const client = mutantsOf('packages/kvs-client/src');
const kit = mutantsOf('packages/transport-kit/src');

const COMPLETE = 'watches: no change is missing, none comes twice, all are in order';

/** Faults of watches of the key-value server. */
export const WATCH: readonly Mutant[] = [
  kvs(
    'a-watch-without-room-goes-on-behind-what-it-has-not-taken',
    COMPLETE,
    'watch/watch-hub',
    'watch.from = revision;\n',
    'watch.from = revision + 1;\n',
  ),
  kvs(
    'a-watch-is-told-again-of-the-half-that-it-has-taken',
    COMPLETE,
    'watch/watch-hub',
    'const before = revision === watch.from ? watch.taken : 0;',
    'const before = 0;',
  ),
  kvs(
    'what-was-taken-of-one-revision-is-left-out-of-another',
    COMPLETE,
    'watch/watch-hub',
    'const before = revision === watch.from ? watch.taken : 0;',
    'const before = watch.taken;',
  ),
  kvs('a-watch-begins-before-its-revision', COMPLETE, 'watch/watch-hub', 'revision < watch.from || ', ''),
  kvs('a-watch-goes-on-behind-keys-that-have-gone', COMPLETE, 'watch/watch-hub', ' || revision > watch.until', ''),
  kvs('a-key-that-comes-to-a-shard-is-told-as-a-change', COMPLETE, 'watch/watch-hub', 'if (isMove) return;', ''),
  kvs(
    'a-watch-jumps-over-what-is-compacted',
    'watches: whoever has missed something is told',
    'watch/watch-hub',
    'if (cohort.revision < store.compactRevision || cohort.revision > store.revision) this.#rejoin(cohort, store);',
    'if (cohort.revision > store.revision) this.#rejoin(cohort, store);',
  ),
  kvs(
    'a-compaction-ends-watches-that-are-a-moment-behind',
    'watches: readers who are a little behind go on after a compaction',
    'app',
    "if (command?.type === 'compact' || command?.type === 'setRetention') this.#onCompaction();",
    '',
  ),
  kvs('watches-that-meet-forget-one-another', COMPLETE, 'watch/watch-hub', 'large.absorb(small);', ''),
  kvs(
    'a-snapshot-is-news-to-no-watch',
    'watches: a snapshot on their node does not stop them',
    'app',
    'Store.empty() : await decodeState(snapshot.read());\n    this.changed();',
    'Store.empty() : await decodeState(snapshot.read());',
  ),
  kvs(
    'a-range-hides-those-that-reach-further',
    COMPLETE,
    'watch/range-index',
    'if (left !== undefined) last = later(last, left.last);',
    '',
  ),
  kvs(
    'a-watch-without-credit-is-served',
    'rule 18',
    'watch/stream-watch',
    'for (; allowed < changes.length && credit > 0; allowed++)',
    'for (; allowed < changes.length; allowed++)',
  ),
  kvs(
    'a-stream-keeps-whatever-its-reader-does-not-take',
    'rule 18',
    'watch/watch-stream',
    'for (; taken < most && this.#bytes < ROOM; taken++) {',
    'for (; taken < most; taken++) {',
  ),
  kvs(
    'a-node-without-a-leader-keeps-its-watchers',
    'watches: nobody waits for ever at a node that is cut off',
    'watch/contact',
    'this.#tell(exists);',
    '',
  ),
  client(
    'a-watch-begins-anew-at-another-node-with-what-it-has',
    COMPLETE,
    'watch/watch-feed',
    'return { from: this.#from, move:',
    'return { from: this.first, move:',
  ),
  client(
    'half-a-revision-is-kept-for-another-node',
    COMPLETE,
    'watch/watch-feed',
    'this.#part = undefined;\n    this.#credit = Math.max',
    'this.#credit = Math.max',
  ),
  client(
    'a-notice-stands-for-what-is-still-to-come',
    COMPLETE,
    'watch/watch-feed',
    'if (this.#part !== undefined || revision < this.#from) return;',
    'if (revision < this.#from) return;',
  ),
  client(
    'a-reader-gives-no-credit-back',
    'watches: a slow reader gets everything in the end',
    'watch/watch-feed',
    'if (this.#failure === undefined) this.#refill();',
    '',
  ),
  kit(
    'a-stream-outlives-the-right-to-it',
    'security: rights count for as long as a stream goes on',
    'security/gate',
    'return whileAllowed(answers, checkAgain);',
    'return answers;',
  ),
  kit(
    'who-may-no-longer-speak-is-heard',
    'security: rights count for as long as a stream goes on',
    'security/gate',
    'whileAllowed(messages, checkAgain)',
    'messages',
  ),
];
