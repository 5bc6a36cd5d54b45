import { randomUUID } from 'node:crypto';
import { defineApp } from '@lolraft/app';
import { sqlite } from '@lolraft/app-sqlite';
import { AppError, RaftError } from '@lolraft/raft-core';
import { SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { start } from 'lolraft';
import { FAULTS } from '../operations/faults.js';
import { Cluster, type NodeSettings, type RunningNode } from '../world/cluster.js';
import { startOptions } from '../world/launch.js';
import { probes } from '../world/probes.js';
import { execute } from '../world/raftctl.js';
import { create } from '../world/runbooks.js';
import { attempt, DAY, Violation, type World } from '../world/world.js';

const SECRET = 'secret-password';
const WRITES = 8;

const app = defineApp({
  name: 'chores',
  state: sqlite('CREATE TABLE users (id INTEGER PRIMARY KEY); CREATE TABLE marks (write INT, user INT)'),
  commands: {
    signUp(db, { password, fails }: { password: string; fails: 'no' | 'refusal' | 'bug' }) {
      if (fails === 'refusal') throw new AppError('REFUSED', 'this password is too weak');
      if (fails === 'bug') throw new TypeError(`cannot hash ${password}`);
      db.prepare('INSERT INTO users DEFAULT VALUES').run();
    },
  },
  queries: {
    /** The number of rows that each write has stored. */
    marks: (db) =>
      Array.from(
        { length: WRITES },
        (_, write) => db.prepare('SELECT user FROM marks WHERE write = ?').all(write).length,
      ),
  },
});

interface Node extends RunningNode {
  readonly id: string;
  marks(): Promise<number[] | undefined>;
}

/**
 * An operator's SQL writes a row for each user, while users sign up and nodes fail. It must change the confirmed number
 * of rows, once. Neither the log nor the archive may have the private input of a sign-up.
 */
export async function simulateChores(world: World): Promise<void> {
  const { random } = world;
  world.latency = random.pick([1, 20]);
  const network = { delayMax: world.latency, loss: random.pick([0, 0.01]) };
  const settings = { name: 'chores', size: 3, bootstrap: 'auto', network, backup: { every: DAY } } as const;
  const cluster = new Cluster(world, settings, launch);
  await create(cluster);
  const allowed: number[][] = [];
  for (let write = 0; write < WRITES; write++) allowed.push(await writeSql(cluster, write));
  const results: number[][] = [];
  for (const id of cluster.ids)
    await world.until(`${id} serves a query`, async () => {
      const marks = await cluster.nodes.get(id)?.marks();
      return marks !== undefined && results.push(marks) > 0;
    });
  for (const [write, counts] of allowed.entries())
    for (const marks of results)
      if (!counts.includes(marks[write] as number))
        throw new Violation(`wrong count: write ${write} has changed ${marks[write]} rows, not ${counts.join(' or ')}`);
  await world.sleep(2_500);
  for (const [name, { bytes }] of world.bucket.objects) checkPrivate(world, name, bytes);
}

/** Returns the numbers of rows that the write may have changed. A fault may begin as the operator confirms. */
async function writeSql(cluster: Cluster<Node>, write: number): Promise<number[]> {
  const { world } = cluster;
  const { random } = world;
  let confirmed = 0;
  let fault: Promise<void> | undefined;
  const confirm = async (notes: string): Promise<string> => {
    confirmed = Number(/would change (\d+)/.exec(notes)?.[1]);
    await world.sleep(random.pick([0, 0, 2_000]));
    const name = random.pick(['crash', 'crash', 'blackout', 'cut', 'pause', 'hang'] as const);
    const id = cluster.findLeader()?.id ?? random.pick(cluster.ids);
    if (random.chance(0.7))
      fault = world.sleep(random.between(0, 6 * world.latency)).then(() => FAULTS[name]({ cluster, world }, id));
    return 'y';
  };
  const sql = `INSERT INTO marks SELECT ${write}, id FROM users`;
  const { code, notes } = await execute(cluster, ['app', 'sql', '--write', sql], confirm);
  world.log(`write ${write}: exit ${code} ${notes}`);
  await fault;
  const hasChanged = notes.includes('so nothing was changed');
  world.count(code === 0 ? 'committed SQL' : hasChanged ? 'changed count' : 'failed SQL');
  return code === 0 ? [confirmed] : hasChanged ? [0] : [0, confirmed];
}

function checkPrivate(world: World, what: string, bytes: Uint8Array): void {
  if (Buffer.from(bytes).includes(SECRET)) world.fail(`leaked input: ${what} has a password`);
}

async function launch(settings: NodeSettings): Promise<Node> {
  const { process } = settings;
  const { world } = process;
  const { random } = world;
  probes.set(process, {
    replica({ machine }) {
      const apply = machine.apply.bind(machine);
      machine.apply = (command) => {
        checkPrivate(world, `entry ${command.index}`, command.payload);
        return apply(command);
      };
    },
  });
  const node = await start({ ...startOptions(settings), app, sqlite: SQLITE_BINDING, allowSql: true });
  const signUp = async (): Promise<never> => {
    for (;;) {
      await world.sleep(random.between(0, 2_000));
      const fails = random.pick(['no', 'no', 'refusal', 'bug'] as const);
      const options = random.chance(0.5) ? { idempotencyKey: randomUUID() } : {};
      await node.commands.signUp({ password: SECRET, fails }, options).then(
        () => world.count('private input'),
        (error: unknown) => {
          if (!(error instanceof RaftError)) throw error;
          if (error instanceof AppError) world.count('refused private input');
        },
      );
    }
  };
  world.spawn(signUp());
  return {
    id: process.machine.id,
    host: node.raft.host,
    close: () => node.close(),
    marks: () => attempt(process.run(() => node.queries.marks())),
  };
}
