import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src/consensus');
const model = mutantsOf('packages/raft-core/src/model');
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
  model('tokens-ignore-the-clock', TOKENS, 'after-restore', 'Math.max(time - position, 0)', '0'),
  model('tokens-run-ahead-of-the-clock', TOKENS, 'after-restore', 'Math.max(time - position, 0)', 'time'),
  model('tokens-fall-below-their-position', TOKENS, 'after-restore', 'Math.max(time - position, 0)', 'time - position'),
  model('tokens-follow-a-clock-that-is-behind', TOKENS, 'after-restore', 'time > before.last', 'time > 0'),
  model('tokens-trust-any-date', TOKENS, 'after-restore', 'trustedDate(now) *', 'Math.max(trustedDate(now), now) *'),
  model('a-restore-forgets-the-skip-of-lead', TOKENS, 'lead-tokens', '{ ...configuration, tokens };', 'configuration;'),
  model('lead-skips-beside-older-builds', TOKENS, 'lead-tokens', 'TOKEN_SKIP_SINCE = 11', 'TOKEN_SKIP_SINCE = 10'),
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
