import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src/consensus');
const lock = mutantsOf('apps/lock/src/machine');

const TOKENS = 'tokens rise after a restore or recovery';

/** Faults of a forced recovery. */
export const RECOVERY: readonly Mutant[] = [
  core(
    'a-follower-does-not-stop-a-lost-member',
    'rule 26',
    'recovery/other-eras',
    'if (isRecovered(s) && ',
    "if (isRecovered(s) && s.role === 'leader' && ",
  ),
  core(
    'a-follower-does-not-stop-a-lost-learner',
    'rule 26',
    'recovery/other-eras',
    '> 0 && isRecovered(s)',
    '< 0 && isRecovered(s)',
  ),
  core(
    'a-lost-member-adopts-the-new-era',
    'rule 26',
    'recovery/other-eras',
    'return s.seated && rejectLaterEra',
    'return s.blank && rejectLaterEra',
  ),
  core(
    'a-survivor-obeys-the-old-era',
    'rule 26',
    'recovery/other-eras',
    'eraOf(m.term) === era)',
    'eraOf(m.term) <= era)',
  ),
  core(
    'a-recovery-drops-what-a-survivor-has-committed',
    'rule 26',
    'recovery/forced-recovery',
    'log.termAt(commitIndex) !== commitTerm',
    'commitTerm < 0',
  ),
  core(
    'a-recovery-writes-in-the-next-term',
    'rule 26',
    'recovery/forced-recovery',
    'log.lastIndex + 1, term,',
    'log.lastIndex + 1, s.term + 1,',
  ),
  core(
    'a-kept-member-keeps-its-old-store',
    'rule 26',
    'recovery/forced-recovery',
    '({ store: _lost, ...member }) => member',
    '(member) => member',
  ),
  core(
    'a-survivor-stays-a-learner',
    'rule 26',
    'recovery/forced-recovery',
    '(isVoter(configuration, id) &&',
    '(!isVoter(configuration, id) &&',
  ),
  core(
    'a-second-recovery-repeats-terms',
    'rule 26',
    'recovery/forced-recovery',
    ' + termsByDate(now)',
    ' + 0 * termsByDate(now)',
  ),
  lock(
    'a-recovered-lock-service-reuses-tokens',
    'rule 26',
    'lock-app',
    'positionAt(index, term), payload',
    'index, payload',
  ),
  lock('lock-tokens-ignore-the-clock', TOKENS, 'state/recovery', 'Math.max(time - position, 0)', '0'),
  lock('lock-tokens-run-ahead-of-the-clock', TOKENS, 'state/recovery', 'Math.max(time - position, 0)', 'time'),
  lock(
    'lock-tokens-fall-below-their-position',
    TOKENS,
    'state/recovery',
    'Math.max(time - position, 0)',
    'time - position',
  ),
  lock('lock-tokens-follow-a-clock-that-is-behind', TOKENS, 'state/recovery', '(store.tokens?.last ?? 0)', '0'),
  lock(
    'lock-tokens-trust-any-date',
    TOKENS,
    'state/recovery',
    'trustedDate(now) *',
    'Math.max(trustedDate(now), now) *',
  ),
  lock('a-restore-forgets-the-last-lock-token', TOKENS, 'snapshot/restored-state', '= backedUp.tokens', '= undefined'),
  lock(
    'a-snapshot-forgets-the-skip-of-lock-tokens',
    TOKENS,
    'state/store',
    'copy.tokens = this.tokens',
    'copy.tokens = undefined',
  ),
  lock(
    'a-recovered-lock-service-keeps-its-sessions',
    'rule 26',
    'state/recovery',
    '[...store.trees.sessions.values()]',
    '[]',
  ),
];
