import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src/consensus');
const lock = mutantsOf('apps/lock/src/machine');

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
  lock('a-recovered-lock-service-reuses-tokens', 'rule 26', 'lock-app', 'index: positionAt(index, term)', 'index'),
  lock(
    'a-recovered-lock-service-keeps-its-sessions',
    'rule 26',
    'state/recovery',
    '[...store.trees.sessions.values()]',
    '[]',
  ),
];
