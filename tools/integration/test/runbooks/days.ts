import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:tls';
import { RaftClient } from '@lolraft/raft-client';
import { UnavailableError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import type { Block } from '../support/pages/pages.js';
import { type Connection, type Kind, KINDS } from './kinds.js';
import { REFERENCE, stepsOf } from './pages.js';
import type { Practice } from './practice.js';
import { ARCHIVE, type PracticeNode, type Roles } from './scripts.js';

type Nodes = readonly [PracticeNode, PracticeNode, PracticeNode];

/** One task of an operator: a fault, and the commands of its runbook. It begins and ends with three nodes. */
export interface Day {
  readonly page: string;
  /** Default: all kinds. */
  readonly isFor?: (kind: Kind) => boolean;
  /** The nodes are in random order. */
  readonly run: (practice: Practice, nodes: Nodes, page: string) => Promise<unknown>;
}

/** These nodes are a page's n1, n2... */
const as = (...nodes: PracticeNode[]): Roles => Object.fromEntries(nodes.map((node, i) => [i + 1, node]));
const dataOf = ({ id }: PracticeNode): string => `"$CLUSTER"/${id}/data`;

async function add(practice: Practice, added: PracticeNode): Promise<void> {
  await practice.install(added);
  await practice.follow(
    [...stepsOf('preparing-a-machine.md'), ...stepsOf('adding-a-node.md')],
    as(...practice.nodes, added),
  );
  await practice.setNodes([...practice.nodes, added]);
}

async function remove(practice: Practice, removed: PracticeNode): Promise<void> {
  await practice.follow(stepsOf('removing-a-node.md'), { 4: removed });
  await practice.setNodes(practice.nodes.filter((node) => node !== removed));
}

const addAndRemove: Day['run'] = async (practice, [a]) => {
  await add(practice, practice.newNode());
  await remove(practice, a);
};

const returnName: Day['run'] = async (practice, nodes, page) => {
  await addAndRemove(practice, nodes, page);
  await add(practice, nodes[0]);
  await remove(practice, nodes[1]);
};

const replace: Day['run'] = async (practice, [a, b, dead], page) => {
  const added = practice.newNode();
  await practice.run(`crash ${dead.id}`);
  await practice.install(added);
  const steps = stepsOf(page).toSpliced(1, 0, ...stepsOf('preparing-a-machine.md'));
  await practice.follow(steps, as(a, b, dead, added));
  await practice.setNodes([a, b, added]);
};

const damage: Day['run'] = async (practice, [node], page) => {
  const said = await practice.run(`stop ${node.id}; rm ${dataOf(node)}/mark; start ${node.id}; fails ${node.id}`);
  expect(said).to.include('CORRUPTION').and.to.include(page);
  await practice.follow(stepsOf(page), { 3: node });
  await practice.run(`rm -r ${dataOf(node)}.damaged`);
};

const loseMajority: Day['run'] = async (practice, [survivor, a, b], page) => {
  // The survivor may lack the latest writes, but not those that it had before the day.
  const kept = practice.load.count;
  await practice.check();
  await practice.run(`crash ${a.id}; crash ${b.id}; rm -r ${dataOf(a)} ${dataOf(b)}`);
  // The client goes on, as the page promises.
  practice.load.keepFirst(kept);
  const steps = [...stepsOf(page).slice(0, 1), ...stepsOf(page, 'Recover')];
  expect(await practice.follow(steps, as(survivor, a, b))).to.match(/may be lost/i);
  for (const node of [a, b]) await practice.follow(stepsOf(page, 'Bring the lost nodes back'), { 2: node });
  if (!practice.kind.hasShards) return;
  // With shards, the survivor then finds only replicas with numbers.
  await practice.run(`until raftctl status; do sleep 0.2; done; crash ${survivor.id}`);
  await practice.follow(stepsOf('damaged-directory.md', 'One node').slice(1), { 3: survivor });
};

/** Takes a backup, restores it by `steps`, and restarts the client. */
async function withBackup(practice: Practice, steps: () => Promise<string>): Promise<void> {
  const token = async () => Number(await practice.run(`lock run last -- sh -c 'echo $LOL_LOCK_TOKEN'`));
  const kept = practice.load.count;
  await practice.run('rm -f daily.backup');
  await practice.follow(stepsOf('backup-and-restore.md', 'Take a backup'));
  const lastToken = practice.kind === KINDS.lock ? await token() : undefined;
  expect(await steps()).to.include('is created from a backup');
  practice.load.keepFirst(kept);
  await practice.restartClient();
  if (lastToken !== undefined) expect(await token()).to.be.above(lastToken);
}

async function restartAll(practice: Practice): Promise<void> {
  for (const command of ['stop', 'start', 'ready'])
    for (const { id } of practice.nodes) await practice.run(`${command} ${id}`);
}

/** Deletes what a restore has kept, so that the next can use the same names. */
const dropKept = (practice: Practice): Promise<string> =>
  practice.run('rm -rf "$CLUSTER"/*/data.{before-restore,attempt-1} {before-restore,attempt-1}.backup *-backups');

/** Waits until a history other than the `known` ones has a backup, and returns its id. */
function newHistory(practice: Practice, ...known: string[]): Promise<string> {
  return until(
    async () => {
      const listed = await practice.run('raftctl archive ls backups || true; echo; ls backups/backups || true');
      const ids = listed.match(/^[\da-f]{32}\S*$/gm) ?? [];
      return ids.find((id) => !known.includes(id) && listed.indexOf(id) < listed.lastIndexOf(id));
    },
    'a backup of a new history',
    60_000,
  );
}

/** Runs a day with continuous backup. The later days run without an archive. */
async function withArchive(practice: Practice, day: (history: string) => Promise<void>): Promise<void> {
  await practice.follow(stepsOf('backup-and-restore.md', 'Continuous backup'));
  await restartAll(practice);
  await day(await newHistory(practice));
  await practice.run('sed -i /BACKUP_TO/d "$CLUSTER"/*/kvs.env');
  await restartAll(practice);
  await practice.run('rm -r backups');
  await dropKept(practice);
}

/** An index that follows all writes acknowledged so far, and that the log has reached. */
async function nextIndex(practice: Practice): Promise<string> {
  await using client = new RaftClient(practice.connection());
  const statuses = await Promise.all(practice.nodes.map((node) => client.status(practice.address(node))));
  await practice.load.reachAllShards();
  return String(Math.max(...statuses.map(({ commitIndex }) => commitIndex)) + 1);
}

/** Replaces the placeholders of a page. */
const filled = (steps: readonly Block[], values: Readonly<Record<string, string>>): Block[] =>
  steps.map((step) => ({ ...step, text: step.text.replaceAll(/\w+/g, (word) => values[word] ?? word) }));

const restore: Day['run'] = (practice, _, page) =>
  withArchive(practice, () =>
    withBackup(practice, async () => {
      await practice.follow(stepsOf('backup-and-restore.md', 'Get deleted rows back'));
      return await practice.follow(stepsOf(page));
    }),
  );

const restoreFile: Day['run'] = async (practice, _, page) => {
  await withBackup(practice, () => practice.follow(stepsOf(page)));
  await dropKept(practice);
};

const restoreShards: Day['run'] = async (practice, _, page) => {
  const without = (source: string) => stepsOf(page).filter(({ text }) => !text.includes(`--from ${source}`));
  await withBackup(practice, () => practice.follow(without(ARCHIVE)));
  await dropKept(practice);
  await practice.check();
  // The archive has only the writes before its backup.
  await withBackup(practice, async () => {
    let said = '';
    await withArchive(practice, async () => void (said = await practice.follow(without('before-restore.backup'))));
    return said;
  });
};

/** These services have no migration, so any entry stands for one. */
const undoMigration: Day['run'] = async (practice, _, page) => {
  for (const heading of ['Return to the preceding build', 'Run a corrected migration'])
    await withArchive(practice, () =>
      withBackup(practice, async () =>
        practice.follow(filled(stepsOf(page, heading), { 4711: await nextIndex(practice) })),
      ),
    );
};

const restoreAgain: Day['run'] = (practice, _, page) =>
  withArchive(practice, (ORIGINAL) =>
    withBackup(practice, async () => {
      const index = await nextIndex(practice);
      const steps = stepsOf(page, 'A cluster exists already');
      expect(await practice.run('! raftctl init --from backups')).to.include('exists');
      expect(await practice.follow(steps)).to.include('is created from a backup');
      await dropKept(practice);
      const ATTEMPT = await newHistory(practice, ORIGINAL);
      return await practice.follow(filled(stepsOf(page, 'The wrong point'), { ORIGINAL, ATTEMPT, 4711: index }));
    }),
  );

/** The same build stands for the old one. `upgrade.release.ts` runs released builds. */
const rollBack: Day['run'] = async (practice, nodes, page) => {
  await practice.follow(stepsOf(page).slice(0, 1));
  for (const node of nodes) await practice.follow(stepsOf(page, 'If the old build supports the version'), as(node));
  await withArchive(practice, (ABANDONED) =>
    withBackup(practice, async () => {
      const steps = filled(stepsOf(page, 'If the version is too high'), { ABANDONED });
      await practice.run('mv daily.backup before-upgrade.backup');
      const said = await practice.follow(steps.slice(0, -1));
      await newHistory(practice, ABANDONED);
      await practice.follow(steps.slice(-1));
      return said;
    }),
  );
};

const upgrade: Day['run'] = async (practice, nodes, page) => {
  await practice.run('rm -f before-upgrade.backup');
  await practice.follow(stepsOf(page, 'Before'));
  for (const node of nodes) await practice.follow(stepsOf(page, 'For each node'), as(node));
  await practice.follow(stepsOf(page, 'Afterwards'));
};

async function showsNewCertificate(practice: Practice, { id, port }: PracticeNode): Promise<boolean> {
  const socket = connect({ host: '127.0.0.1', port, ca: practice.read('ca.pem') });
  try {
    await once(socket, 'secureConnect');
    return socket.getPeerCertificate().raw.equals(new X509Certificate(practice.read(`${id}.pem`)).raw);
  } finally {
    socket.destroy();
  }
}

const changeAuthority: Day['run'] = async (practice, nodes, page) => {
  const steps = stepsOf(page, 'A new authority');
  await practice.follow(steps.slice(0, 2), as(...nodes));
  await practice.restartClient();
  for (const node of nodes) {
    await practice.follow(stepsOf(page, 'For each node'), as(node));
    await until(() => showsNewCertificate(practice, node), `${node.id} shows its new certificate`);
  }
  await practice.follow(steps.slice(2), as(...nodes));
};

const changeAddresses: Day['run'] = async (practice, [a, b, c], page) => {
  const moved = ({ id }: PracticeNode): PracticeNode => ({ ...practice.newNode(), id });
  const [x, y, z] = [moved(a), moved(b), moved(c)];
  await practice.run(`stop ${a.id}; stop ${b.id}; stop ${c.id}`);
  await practice.follow(stepsOf(page), { ...as(a, b, c), 11: x, 12: y, 13: z });
  await practice.setNodes([x, y, z]);
  await practice.restartClient();
};

/** On one machine, a client reaches every node. This one reaches only the tunnel. */
function through(tunnel: string, connection: Connection): Connection {
  const { transport } = connection;
  const dial = transport.connect.bind(transport);
  transport.connect = (address, ...rest) =>
    address === tunnel
      ? dial(address, ...rest)
      : Promise.reject(new UnavailableError(`no route to ${address}`, 'not_applied'));
  return { ...connection, endpoints: [tunnel] };
}

const useProxy: Day['run'] = async (practice, [node], page) => {
  const tunnel = practice.newNode();
  const outside = (): Connection => through(practice.address(tunnel), practice.connection());
  await practice.follow(stepsOf(page), { 0: tunnel, 2: node });
  await practice.restartClient(outside());
  await practice.load.reachAllShards();
  await practice.verify(outside());
  await practice.restartClient();
};

/** Here the disks have space. `full-disk.release.ts` fills them. */
const deleteKeys: Day['run'] = async (practice, _, page) => {
  await practice.run('kvs put old/1 unused');
  await practice.follow(stepsOf(page));
};

const breakLock: Day['run'] = async (practice, _, page) => {
  await practice.run('lock run nightly -- sleep 600 & holder=$!; until lock info nightly; do sleep 0.2; done');
  const { holders } = JSON.parse(await practice.run('lock info nightly --json')) as { holders: [{ token: number }] };
  const token = String(holders[0].token);
  const steps = stepsOf(page).map((step) => ({ ...step, text: step.text.replace('4711', token) }));
  expect(await practice.follow(steps)).to.include(token);
  await practice.run('code=0; wait $holder || code=$?; [ $code = 76 ]; lock run nightly --try -- true');
};

const renewByHand: Day['run'] = async (practice, [node], page) => {
  const { id } = node;
  await practice.run(`crash ${id}; rm -r ${dataOf(node)}`);
  const inBackground = stepsOf(page, 'Renewing by hand').map((step) => ({ ...step, text: `${step.text.trim()} &` }));
  if (practice.kind.hasShards) await practice.run('raftctl shards pause');
  else await practice.run(`echo KVS_AUTO_RENEW=false >> "$CLUSTER"/${id}/kvs.env`);
  await practice.follow(inBackground, { 3: node });
  await practice.run('renewing=$!');
  if (!practice.kind.hasShards) await practice.run(`until raftctl members | grep '^${id} .*learner'; do sleep 1; done`);
  await practice.run(`start ${id}; wait $renewing; sed -i /AUTO_RENEW/d "$CLUSTER"/${id}/kvs.env`);
  if (practice.kind.hasShards) await practice.run('raftctl shards resume');
};

const trustOriginal: Day['run'] = async (practice, [a, b, node], page) => {
  const [id, data] = [node.id, dataOf(node)];
  const said = await practice.run(`
    raftctl transfer ${a.id}
    stop ${id}; cp -r ${data} ${data}.original; start ${id}; ready ${id}; stop ${id}
    stop ${b.id}
    rm -r ${data}; mv ${data}.original ${data}; start ${id}; fails ${id}`);
  expect(said).to.include('is an old copy, or was run twice');
  expect(await practice.follow(stepsOf(page, 'A wrong refusal'), { 3: node })).to.include('is trusted');
  await practice.run(`ready ${id}; start ${b.id}`);
};

const recoverOffline: Day['run'] = async (practice, [survivor], page) => {
  const kept = practice.load.count;
  await practice.check();
  const said = await practice.follow(stepsOf(page, 'From one data directory'), as(survivor));
  expect(said).to.include('all of it is sound').and.to.include('!! UNSAFE');
  practice.load.keepFirst(kept);
  const added = [practice.newNode(), practice.newNode()];
  for (const node of added) await practice.install(node, { withCertificate: true });
  await practice.setNodes([survivor, ...added]);
  await practice.restartClient();
  await practice.run(`ready ${survivor.id}`);
  for (const node of added) await practice.run(`start ${node.id}; raftctl add ${node.id} ${practice.address(node)}`);
};

const restoreFromNode: Day['run'] = async (practice, nodes, page) => {
  const steps = stepsOf(page, "Restoring from a node's file");
  const machine = `"$CLUSTER"/${nodes[0].id}`;
  await withBackup(practice, async () => {
    for (const node of nodes) await practice.run(`stop ${node.id}; rm -r ${dataOf(node)}`);
    await practice.run(`cp daily.backup ${machine}`);
    await practice.follow(steps.slice(0, 1), as(...nodes));
    for (const { id } of nodes) await practice.run(`start ${id}`);
    return await practice.follow(steps.slice(1), as(...nodes));
  });
  await practice.run(`sed -i /RESTORE/d ${machine}/kvs.env`);
};

const hasNoShards = (kind: Kind): boolean => !kind.hasShards;

export const DAYS = {
  status: { page: 'README.md', run: (practice, nodes, page) => practice.follow(stepsOf(page), as(...nodes)) },
  upgrade: { page: 'rolling-upgrade.md', run: upgrade },
  'add and remove': { page: 'removing-a-node.md', run: addAndRemove },
  'returning name': { page: 'adding-a-node.md', run: returnName },
  replace: { page: 'replacing-a-dead-node.md', run: replace },
  'lost disk': { page: 'damaged-directory.md', run: damage },
  'lost majority': { page: 'losing-a-majority.md', run: loseMajority },
  restore: { page: 'restoring-the-archive.md', isFor: hasNoShards, run: restore },
  'restore a file': { page: 'restoring-a-file.md', isFor: hasNoShards, run: restoreFile },
  'restore shards': { page: 'restoring-shards.md', isFor: (kind) => kind.hasShards, run: restoreShards },
  'undo a migration': { page: 'undoing-a-migration.md', isFor: (kind) => kind === KINDS.app, run: undoMigration },
  'second attempt': { page: 'restoring-again.md', isFor: hasNoShards, run: restoreAgain },
  'roll back': { page: 'rolling-back.md', isFor: (kind) => kind === KINDS.kvs, run: rollBack },
  certificates: { page: 'rotating-certificates.md', run: changeAuthority },
  addresses: { page: 'changing-addresses.md', run: changeAddresses },
  proxy: { page: 'one-proxy.md', run: useProxy },
  'full disk': {
    page: 'full-disk.md',
    isFor: (kind) => kind === KINDS.kvs || kind === KINDS['kvs with shards'],
    run: deleteKeys,
  },
  'stuck lock': { page: 'lock.md', isFor: (kind) => kind === KINDS.lock, run: breakLock },
  renew: { page: REFERENCE, run: renewByHand },
  trust: { page: REFERENCE, isFor: (kind) => kind === KINDS.kvs || kind === KINDS.lock, run: trustOriginal },
  'offline recovery': { page: REFERENCE, run: recoverOffline },
  'restore from a node': { page: REFERENCE, run: restoreFromNode },
} satisfies Record<string, Day>;

export type DayName = keyof typeof DAYS;

/** Only `runbooks.release.ts` runs these days, and checks that each runs all blocks of its page. */
export const RELEASE_DAYS: readonly DayName[] = [
  'restore a file',
  'restore shards',
  'undo a migration',
  'second attempt',
  'roll back',
];
