import { mutantsOf, type Mutant } from '../../mutant.js';

const node = mutantsOf('packages/lolraft/src/node');
const host = mutantsOf('packages/raft-core/src/node/host');
const COPY = 'a copy leads no client to its original';
const bootstrap = mutantsOf('packages/raft-core/src/node/bootstrap');

/** Faults of how a node finds or begins its cluster. */
export const START: readonly Mutant[] = [
  mutantsOf('packages/raft-client/src')(
    'a-host-of-shards-calls-another-cluster',
    'rule 19: a node takes part only in its own cluster',
    'identity',
    'if (found === id)',
    "if (found !== '')",
  ),
  host('a-refused-copy-serves-clients', COPY, 'copy-guard', 'this.refuse(error);', 'this.check();'),
  host(
    'a-node-at-a-new-address-names-the-others',
    COPY,
    'copy-guard',
    '#hasMetLeader = false;',
    '#hasMetLeader = true;',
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
    "(archive ?? 'nothing') === 'nothing'",
    "archive !== 'unreadable'",
  ),
  bootstrap(
    'the-plan-ignores-an-unreadable-archive',
    'rule 21',
    'start-plan',
    "(archive ?? 'nothing') === 'nothing'",
    "archive !== 'backup'",
  ),
  bootstrap(
    'the-manual-bootstrap-does-not-wait',
    'rule 21: with the manual bootstrap, an empty folder creates no cluster',
    'start-plan',
    "if (rule.bootstrap === 'auto') return planAutomaticStart(facts);",
    'if (rule.derivedFrom !== undefined) return planAutomaticStart(facts);',
  ),
  bootstrap(
    'the-plan-begins-beside-another-cluster',
    'rule 21',
    'start-plan',
    'peers.find(({ clusterId }) => clusterId !== derivedId(rule));',
    "peers.find(({ clusterId }) => clusterId === '');",
  ),
  bootstrap(
    'the-plan-joins-a-cluster-that-has-not-begun',
    'rule 21',
    'start-plan',
    'peers.filter(({ hasBootstrapped }) => hasBootstrapped)',
    'peers',
  ),
  bootstrap(
    'the-plan-joins-a-cluster-of-another-token',
    'rule 19: a node takes part only in its own cluster',
    'start-plan',
    'token !== undefined || name === undefined',
    "token === '' || name === undefined",
  ),
  bootstrap(
    'the-plan-joins-the-cluster-of-another-app',
    'rule 19: a node takes part only in its own cluster',
    'start-plan',
    '|| clusterName === name ||',
    '|| clusterName !== undefined ||',
  ),
  bootstrap(
    'a-folder-opens-under-any-cluster-name',
    'rule 19: a node takes part only in its own cluster',
    'start-plan',
    'storedName !== undefined && storedName !== name',
    "storedName === '' && storedName !== name",
  ),
  bootstrap(
    'init-checks-only-its-own-archive',
    'rule 27',
    'init',
    'node.id === id && node.hasArchive === true',
    'node.id === id && node.hasArchive === false',
  ),
  bootstrap(
    'init-checks-only-the-archives-of-others',
    'rule 27',
    'init',
    'await this.#options.hooks?.checkEmpty(request);',
    '',
  ),
  bootstrap(
    'init-always-skips-an-unreadable-archive',
    'rule 27',
    'init-service',
    'skipsUnreadableArchive === true ?',
    'skipsUnreadableArchive !== false ?',
  ),
  bootstrap(
    'init-trusts-the-members-from-before-its-archive-check',
    'rule 21',
    'init',
    'return this.#finish(this.#record(await this.#collect(), request));',
    'return this.#finish(this.#record(nodes, request));',
  ),
  bootstrap(
    'init-restores-no-backup-beside-an-archive',
    'a backup can be restored while the archive has backups too',
    'init',
    'if (restore !== undefined) return this.#finish(',
    'if (restore !== undefined && !nodes.some(({ hasArchive }) => hasArchive)) return this.#finish(',
  ),
  bootstrap(
    'a-store-opens-with-another-token',
    'rule 19',
    'start-plan',
    'storedToken !== (rule.token ?? storedToken)',
    'storedToken !== (storedToken ?? rule.token)',
  ),
  bootstrap(
    'a-store-without-a-name-opens-under-any',
    'rule 19',
    'start-plan',
    '.includes(cluster) === false',
    '.includes(cluster) === null',
  ),
];
