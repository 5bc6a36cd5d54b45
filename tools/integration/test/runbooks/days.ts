import { UnavailableError } from '@lolraft/raft-core';
import type { Connection } from './kinds.js';
import type { PracticeNode } from './pages.js';
import type { Practice } from './practice.js';

/** One task of an operator, done by the commands of a runbook. */
interface Day {
  readonly page: string;
  /** Default: the whole page. */
  readonly section?: string;
  /** How many nodes the page begins with, if that matters. */
  readonly nodes?: 3 | 4;
  readonly run: (practice: Practice, blocks: readonly string[]) => Promise<void>;
}

type Nodes = [PracticeNode, PracticeNode, PracticeNode, ...PracticeNode[]];

const shuffled = ({ random, nodes }: Practice): Nodes => random.shuffled(nodes) as Nodes;

/** The last block of some pages ends the practice. */
const withoutEnd = (blocks: readonly string[]): string[] => blocks.slice(0, -1);

async function add(practice: Practice, blocks: readonly string[]): Promise<void> {
  const added = practice.newNode();
  await practice.run(blocks, { 4: added });
  practice.nodes.push(added);
}

async function remove(practice: Practice, blocks: readonly string[]): Promise<void> {
  const [removed, ...others] = shuffled(practice);
  await practice.run(blocks, { ...Object.fromEntries(others.map((node, i) => [i + 1, node])), 4: removed });
  practice.nodes = others;
}

async function replace(practice: Practice, blocks: readonly string[]): Promise<void> {
  const [dead, a, b, ...others] = shuffled(practice);
  const added = practice.newNode();
  await practice.run(blocks, { 1: a, 2: b, 3: dead, 4: added });
  practice.nodes = [a, b, ...others, added];
}

async function loseDisk(practice: Practice, blocks: readonly string[]): Promise<void> {
  const [damaged, a, b] = shuffled(practice);
  await practice.run(blocks, { 1: a, 2: b, 4: damaged });
}

async function loseMajority(practice: Practice, blocks: readonly string[]): Promise<void> {
  const [survivor, a, b] = shuffled(practice);
  const [c, d] = [practice.newNode(), practice.newNode()];
  // The survivor may lack the latest writes, but not those that it had before the day.
  const kept = practice.load.count;
  await practice.check();
  // The counter is the example of another page.
  const steps = withoutEnd(blocks).filter((block) => !block.includes('counter.mjs'));
  const roles = { 1: survivor, 2: a, 4: b, 5: c, 6: d };
  await practice.run(withoutEnd(steps), roles);
  await practice.load.stop();
  practice.load.keepFirst(kept);
  practice.nodes = [survivor];
  practice.startClient();
  await practice.run(steps.slice(-1), roles);
  // The page says to delete the old directory. The other pages expect a node's directory under that name.
  await practice.run(['rm -r "$CLUSTER/n1/data"; ln -s recovered "$CLUSTER/n1/data"'], roles);
  practice.nodes.push(c, d);
}

async function loseHosts(practice: Practice): Promise<void> {
  const [survivor, a, b] = shuffled(practice);
  const [c, d] = [practice.newNode(), practice.newNode()];
  const roles = { 1: survivor, 2: a, 3: b, 4: c, 5: d };
  // This section has a store of its own, whose hosts are h1, h2...
  const [begin = '', recover = '', addHosts = ''] = practice
    .blocks('losing-a-majority.md', 'With shards')
    .map((block) => block.replace('h[45]', '\\(h4\\|h5\\)').replaceAll(/\bh(?=\d|\$n)/g, 'n'));
  const lines = (pattern: RegExp): string[] => begin.match(pattern) ?? [];
  await practice.run(lines(/^kvs put .*\n/gm));
  const kept = practice.load.count;
  await practice.check();
  await practice.run(lines(/^.*kill -KILL.*\n/gm), roles);
  // The client goes on, as the page promises.
  practice.load.keepFirst(kept);
  await practice.run([recover, addHosts], roles);
  practice.nodes = [survivor, c, d];
}

async function restore(practice: Practice, blocks: readonly string[]): Promise<void> {
  const [a, b, c] = [practice.newNode(), practice.newNode(), practice.newNode()];
  const kept = practice.load.count;
  await practice.run(withoutEnd(blocks), { 11: a, 12: b, 13: c });
  await practice.load.stop();
  practice.load.keepFirst(kept);
  await practice.run(['for n in n1 n2 n3; do stop "$n"; done']);
  practice.nodes = [a, b, c];
  practice.startClient();
}

async function changeAddresses(practice: Practice, blocks: readonly string[]): Promise<void> {
  const [a, b, c] = shuffled(practice);
  const moved = ({ id }: PracticeNode): PracticeNode => ({ id, number: practice.newNode().number });
  const [x, y, z] = [moved(a), moved(b), moved(c)];
  await practice.run(blocks, { 1: a, 2: b, 3: c, 14: x, 15: y, 16: z });
  await practice.load.stop();
  practice.nodes = [x, y, z];
  practice.startClient();
}

/** On one machine, a client reaches every node. This one reaches only the tunnel. */
function through(tunnel: string, { transport }: Connection): Connection {
  const connect = transport.connect.bind(transport);
  transport.connect = (address, ...rest) =>
    address === tunnel
      ? connect(address, ...rest)
      : Promise.reject(new UnavailableError(`no route to ${address}`, 'not_applied'));
  return { transport, endpoints: [tunnel] };
}

async function useProxy(practice: Practice, blocks: readonly string[]): Promise<void> {
  const roles = { 2: practice.random.pick(practice.nodes), 17: practice.newNode() };
  const outside = (): Connection => through(practice.address(roles[17]), practice.connection());
  await practice.run(withoutEnd(blocks), roles);
  await practice.load.stop();
  practice.startClient(outside());
  await practice.load.reachAllShards();
  await practice.verify(outside());
  await practice.load.stop();
  practice.startClient();
  await practice.run(blocks.slice(-1));
}

const asPrinted: Day['run'] = (practice, blocks) => practice.run(blocks);

const ALL_DAYS = {
  add: { page: 'adding-a-node.md', run: add },
  remove: { page: 'removing-a-node.md', nodes: 4, run: remove },
  replace: { page: 'replacing-a-dead-node.md', run: replace },
  'lost disk': { page: 'damaged-directory.md', section: 'One node', run: loseDisk },
  'lost majority': {
    page: 'losing-a-majority.md',
    section: '',
    nodes: 3,
    run: (practice, blocks) => (practice.kind.hasShards ? loseHosts(practice) : loseMajority(practice, blocks)),
  },
  restore: { page: 'backup-and-restore.md', section: 'The key-value server', run: restore },
  upgrade: { page: 'rolling-upgrade.md', run: asPrinted },
  certificates: { page: 'rotating-certificates.md', section: 'The steps', run: asPrinted },
  addresses: { page: 'changing-addresses.md', nodes: 3, run: changeAddresses },
  proxy: { page: 'one-proxy.md', run: useProxy },
} satisfies Record<string, Day>;

export type DayName = keyof typeof ALL_DAYS;

export const DAYS: Readonly<Record<DayName, Day>> = ALL_DAYS;

/** Does a day, and checks the cluster. Nodes are added or removed first if its page begins with another number. */
export async function runDay(practice: Practice, name: DayName, onBegin: (name: DayName) => void): Promise<void> {
  const { page, section, nodes, run } = DAYS[name];
  while (nodes !== undefined && practice.nodes.length < nodes) await runDay(practice, 'add', onBegin);
  while (nodes === 3 && practice.nodes.length > nodes) await runDay(practice, 'remove', onBegin);
  onBegin(name);
  await run(practice, practice.blocks(page, section));
  await practice.check();
}
