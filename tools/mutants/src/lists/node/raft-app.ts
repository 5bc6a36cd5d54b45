import { mutantsOf, type Mutant } from '../../mutant.js';

const lolraft = mutantsOf('packages/lolraft/src');
const node = mutantsOf('packages/node/src');
const cli = mutantsOf('packages/cli/src');
const APART = 'a replay never touches the state that a node serves';
const ONCE = 'a cluster never gets two groups of one name';
const SECOND = 'a second restore repeats no index';
const PROVEN = 'a restore of groups is complete only if the archive proves it';

/** Faults in running and restoring a `RaftApp`. */
export const RAFT_APP: readonly Mutant[] = [
  lolraft('a-drill-replays-in-an-instance-that-serves', APART, 'raft-app/factory', 'inUse.add(app);', ''),
  lolraft(
    'a-replay-uses-the-folder-of-the-state',
    APART,
    'raft-app/node',
    'openInstance(options.app, DEFAULT_GROUP, folder)',
    'openInstance(options.app, DEFAULT_GROUP, folders.state)',
  ),
  node('a-list-of-groups-never-expires', PROVEN, 'archive/group-restore', 'last.term < point.term', 'last.term < 0'),
  node('a-group-takes-the-backup-of-another', PROVEN, 'archive/group-parts', 'group !== id', 'group !== id && !id'),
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
  lolraft(
    'start-bootstraps-a-group-that-runs-elsewhere',
    ONCE,
    'groups/decide',
    "state !== 'unknown'))",
    "state !== 'unknown') && own.mainIndex < 0)",
  ),
  lolraft(
    'start-bootstraps-a-group-without-all-reports',
    ONCE,
    'groups/decide',
    "if (incomplete !== undefined) return { type: 'wait'",
    "if (incomplete !== undefined && own.mainIndex === 0) return { type: 'wait'",
  ),
  lolraft('start-ignores-a-rival-bootstrap', ONCE, 'groups/decide', 'attempt !== own.attempt', 'attempt === own.node'),
  lolraft(
    'start-counts-the-report-of-an-empty-disk',
    ONCE,
    'groups/survey',
    ' && each.store === store && each.mainIndex === main.index',
    ' && store !== undefined',
  ),
  lolraft(
    'a-new-disk-does-not-copy-the-names-of-groups',
    'a removed group is never bootstrapped again',
    'groups/reservation-fetcher',
    'await fetchReservations(client, source.address, signal)',
    '(await fetchReservations(client, source.address, signal)).slice(0, 0)',
  ),
  lolraft(
    'a-returning-node-keeps-a-deleted-group',
    'a deletion ends a group on all nodes',
    'groups/deletions',
    '.filter(isDeletionMark)',
    '.filter(isDeletionMark).slice(0, 0)',
  ),
  lolraft(
    'a-group-begins-empty-after-a-backup-that-lacks-it',
    'a copy is whole, or the command fails',
    'groups/creator',
    "if (progress.state !== 'complete')",
    "if (progress.state === 'pending')",
  ),
  lolraft(
    'two-nodes-restore-one-group-from-different-files',
    ONCE,
    'groups/creator',
    '.sort(), restorer]',
    '.sort(), restorer !== false]',
  ),
  lolraft('start-reserves-a-name-only-on-its-own-node', ONCE, 'groups/creator', 'ask(reservation);', 'ask();'),
  lolraft(
    'start-ignores-the-reservation-of-a-node-that-has-left',
    ONCE,
    'groups/decide',
    '!stores.has(store)',
    "stores.has(store + '.')",
  ),
  mutantsOf('packages/raft-core/src/node/host')(
    'a-group-that-returns-revokes-the-certificate-of-its-host',
    'a group returns to a host that keeps its certificate',
    'revocations',
    '|| !hasLaterReplica(state, node)',
    '|| hasLaterReplica.length > 0',
  ),
  lolraft(
    'groups-other-than-main-decide-about-certificates',
    'only a removal from main revokes a certificate',
    'groups/open-groups',
    'host.useNodesGroup(DEFAULT_GROUP);',
    'host.group(DEFAULT_GROUP);',
  ),
];
