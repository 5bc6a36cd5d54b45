import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src');
const client = mutantsOf('packages/raft-client/src');

const EXACT = 'a feed never skips, repeats or guesses';

/** Faults of `follow` and `watch`. */
export const FEED: readonly Mutant[] = [
  core(
    'a-feed-skips-commands-whose-outcomes-are-gone',
    EXACT,
    'node/feed/follow',
    'if (index < outcomes.start.index)',
    'if (index < 0)',
  ),
  core(
    'a-feed-takes-a-position-of-another-history',
    EXACT,
    'node/feed/follow',
    'if (known.term !== term || known.time !== time)',
    'if (known.term !== term && known.time === time)',
  ),
  core(
    'a-feed-takes-a-position-of-a-wiped-cluster',
    EXACT,
    'node/feed/position',
    'origin !== history.origin',
    'origin === undefined',
  ),
  core(
    'a-feed-yields-a-dropped-retry',
    EXACT,
    'node/feed/outcomes',
    'run?.index === index - 1 && run.term === term && isSame(run.refusal, refusal)',
    'run?.term === term && isSame(run.refusal, refusal)',
  ),
  core(
    'a-watch-has-the-position-of-an-older-state',
    'the position of a watch belongs to its result',
    'node/feed/watch',
    'position: isExact ?',
    'position: isExact || mark.index >= 0 ?',
  ),
  core(
    'a-feed-holds-back-an-erasure',
    'an erasure drops all entries',
    'node/snapshots/snapshot-creator',
    'this.dropsUpTo > 0 ? [] :',
    'this.dropsUpTo < 0 ? [] :',
  ),
  client(
    'a-feed-repeats-after-a-failover',
    EXACT,
    'calls/feeds',
    'after = page.at(-1)?.position ?? after;',
    'after ??= page.at(-1)?.position;',
  ),
];
