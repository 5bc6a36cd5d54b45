import { mutantsOf, type Mutant } from '../../mutant.js';

const one = mutantsOf('packages/raft-client/src/recovery');
const RULE = 'a recovery drops no archived write without consent';
const FILE = 'archived-writes';

/** Faults of the comparison of survivors with their archive. */
export const ARCHIVED_WRITES: readonly Mutant[] = [
  one('a-recovery-drops-the-last-archived-write', RULE, FILE, '> survivor.lastIndex', '> survivor.lastIndex + 1'),
  one('a-stale-long-log-counts-as-newer-than-the-archive', RULE, FILE, 'term > survivor.lastTerm || ', ''),
  one('archived-keys-are-served-empty-without-consent', RULE, FILE, 'servesEmpty === true', 'servesEmpty === null'),
];
