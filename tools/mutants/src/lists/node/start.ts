import { mutantsOf, type Mutant } from '../../mutant.js';

const node = mutantsOf('packages/lolraft/src/node');
const bootstrap = mutantsOf('packages/raft-core/src/node/bootstrap');

/** Faults of how `start` finds the cluster of a node. */
export const START: readonly Mutant[] = [
  node(
    'an-app-with-the-manual-bootstrap-does-not-wait',
    'rule 21: with the manual bootstrap, an empty folder creates no cluster',
    'identity',
    '!isUsed ? undefined : this.#existing(identity.cluster);',
    '!isUsed ? this.#asConfigured() : this.#existing(identity.cluster);',
  ),
  node(
    'a-waiting-app-joins-the-cluster-of-another-app',
    'rule 19: a node takes part only in its own cluster',
    'identity',
    'if (clusterName === this.name ||',
    'if (clusterName !== undefined ||',
  ),
  mutantsOf('packages/raft-client/src')(
    'a-host-of-shards-calls-another-cluster',
    'rule 19: a node takes part only in its own cluster',
    'identity',
    'if (found === id)',
    "if (found !== '')",
  ),
  node(
    'a-folder-opens-under-any-cluster-name',
    'rule 19: a node takes part only in its own cluster',
    'folder-name',
    'if (text.trim() !== name)',
    "if (text.trim() === '')",
  ),
  node(
    'a-normal-start-opens-a-development-folder',
    'development data and the data of a cluster never share a folder',
    'stores',
    'if (existsSync(path.join(folder, DEVELOPMENT_MARKER)))',
    "if (existsSync(path.join(folder, DEVELOPMENT_MARKER, 'x')))",
  ),
  mutantsOf('packages/lolraft/src/dev')(
    'development-opens-any-folder',
    'development data and the data of a cluster never share a folder',
    'folder',
    'if (names.length > 0)',
    'if (names.length < 0)',
  ),
  mutantsOf('packages/lolraft/src/node')(
    'the-only-node-with-data-leaves-new-members-to-bootstrap',
    'rule 21',
    'identity',
    'return hasSameName ? added : undefined;',
    'return hasSameName ? undefined : added;',
  ),
  bootstrap(
    'a-store-with-removed-groups-begins-a-cluster',
    'rule 21',
    'store-class',
    "removed.length === 0 ? 'empty'",
    "removed.length >= 0 ? 'empty'",
  ),
  bootstrap(
    'the-plan-ignores-a-backup-in-the-archive',
    'rule 21',
    'start-plan',
    "return archive === 'backup' ? { type: 'wait', reason: 'backup' } : { type: 'create', membership };",
    "return { type: 'create', membership };",
  ),
];
