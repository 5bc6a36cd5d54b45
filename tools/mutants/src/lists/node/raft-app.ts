import { mutantsOf, type Mutant } from '../../mutant.js';

const lolraft = mutantsOf('packages/lolraft/src');
const node = mutantsOf('packages/node/src');
const cli = mutantsOf('packages/cli/src');
const APART = 'a replay never touches the state that a node serves';
const SECOND = 'a second restore repeats no index';

/** Faults in running and restoring a `RaftApp`. */
export const RAFT_APP: readonly Mutant[] = [
  lolraft('a-drill-replays-in-an-instance-that-serves', APART, 'raft-app/factory', 'inUse.add(app);', ''),
  lolraft(
    'a-replay-uses-the-folder-of-the-state',
    APART,
    'raft-app/node',
    'openInstance(options.app, folder)',
    'openInstance(options.app, folders.state)',
  ),
  cli('a-replay-uses-the-data-directory', APART, 'backup/replay-app', '{ ...settings, dataDir: folder }', 'settings'),
  lolraft(
    'own-transport-starts-without-the-access-file',
    'an access policy holds from the start',
    'node/network',
    'security.keepCurrent(reloadable(create()))',
    'create()',
  ),
  node('a-second-restore-ignores-the-clock', SECOND, 'backup/renumber', 'elapsed * INDEXES_PER_MS', '0'),
  node('a-second-restore-ignores-the-archive', SECOND, 'backup/renumber', 'Math.max(top, index)', 'top'),
  node(
    'an-older-backup-restores-at-a-lower-index',
    SECOND,
    'backup/renumber',
    'Math.ceil(least / RESTORE_GAP) * RESTORE_GAP',
    'least',
  ),
];
