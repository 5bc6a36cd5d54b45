import { KvsClient } from '@lolraft/kvs-client';
import {
  findFreePorts,
  type LocalApp,
  type LocalCluster,
  LOOPBACK,
  NodeProcess,
  statusPageList,
} from '@lolraft/cli/local/internal';
import { RaftClient } from '@lolraft/raft-client';
import { ShardAdmin, type ShardMap } from '@lolraft/sharding';
import path from 'node:path';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { Counters } from './counters.js';
import { type DemoOptions, LOCAL_KVS } from './local-kvs.js';
import { runScenario } from './run-scenario.js';
import { check, Steps, until } from './steps.js';

const SHARDS = 6;
const FLAGS = ['--shards', String(SHARDS)];
const SHARDED_KVS: LocalApp = { ...LOCAL_KVS, flags: () => FLAGS };
/** The keys cover all shards. */
const KEYS = Array.from('0369cfiloruxz', (first) => `${first}/visits`);
const STOP_GRACE = 5_000;

/**
 * Splits the keys into shards and rebalances them onto a new node while clients write. Resolves with the exit code.
 */
export function runShardsDemo(options: DemoOptions): Promise<number> {
  return runScenario(SHARDED_KVS, options, async (cluster, atEnd) => {
    const { transport, endpoints } = cluster;
    const client = new KvsClient({ transport, endpoints, timeout: 60_000 });
    atEnd(() => client.close());
    const admin = new ShardAdmin({ transport, endpoints });
    atEnd(() => admin.close());
    await runSteps(cluster, client, admin, async (id) => {
      const node = await join(cluster, id);
      atEnd(() => node.stop(STOP_GRACE));
    });
  });
}

async function runSteps(
  cluster: LocalCluster,
  client: KvsClient,
  admin: ShardAdmin,
  add: (id: string) => Promise<void>,
): Promise<void> {
  const steps = new Steps();
  await steps.run(`${cluster.nodes.length} nodes start with all keys in one group`, async () => {
    await cluster.start();
    return undefined;
  });
  console.log(`\n${statusPageList(cluster)}\n\nWith --stay, the nodes keep running after the last step.\n`);
  const counters = new Counters(client, KEYS);
  const writesSince = (before: number): string => `${counters.acknowledged - before} writes meanwhile`;
  await steps.run(`they split the keys into ${SHARDS} shards, while ${KEYS.length} clients write`, async () => {
    const before = counters.acknowledged;
    await until(async () => {
      const { shards, moves } = await admin.map();
      return shards.length === SHARDS && moves.length === 0;
    }, `${SHARDS} shards`);
    return writesSince(before);
  });
  console.log(`\n${await hostTable(cluster, await admin.map())}\n`);
  const newcomer = `n${cluster.nodes.length + 1}`;
  await steps.run(`${newcomer} is added`, async () => {
    await add(newcomer);
    await until(async () => Object.hasOwn((await admin.map()).hosts, newcomer), `the map has ${newcomer}`);
    return undefined;
  });
  await steps.run('it takes its share of the groups, and leads some', async () => {
    const before = counters.acknowledged;
    await admin.apply(await admin.plan());
    await admin.applyLeaders(await admin.planLeaders());
    const { groups } = await admin.map();
    check(
      Object.values(groups).some(({ hosts }) => hosts.includes(newcomer)),
      `${newcomer} has no group`,
    );
    return writesSince(before);
  });
  console.log(`\n${await hostTable(cluster, await admin.map())}\n`);
  await steps.run('every key has every acknowledged write, once', async () => {
    await counters.check();
    return `${counters.acknowledged} writes`;
  });
}

/** Starts one more node, which the others do not know yet. */
async function join({ folder, app, endpoints, plan }: LocalCluster, id: string): Promise<NodeProcess> {
  const port = await findFreePorts(1);
  const args = [
    ...['--id', id, '--listen', `${LOOPBACK}:${port}`, '--join', endpoints.join(','), '--storage', plan.storage],
    ...['--data-dir', path.join(folder, id), ...FLAGS],
  ];
  return NodeProcess.start(app.program, args, path.join(folder, `${id}.log`));
}

/** How many groups each host has and leads. */
async function hostTable({ transport, endpoints }: LocalCluster, { hosts, groups }: ShardMap): Promise<string> {
  const leaders = await Promise.all(
    Object.keys(groups).map(async (group) => {
      await using client = new RaftClient({ transport, endpoints, group });
      return (await client.status()).leader;
    }),
  );
  const rows = Object.keys(hosts).map((id) => {
    const has = Object.values(groups).filter((group) => group.hosts.includes(id)).length;
    const leads = leaders.filter((leader) => leader !== undefined && hostOfReplica(leader) === id).length;
    return `  ${id.padEnd(6)}${String(has).padEnd(8)}${leads}`;
  });
  return ['  node  groups  leads', ...rows].join('\n');
}
