import { rejects } from 'node:assert/strict';
import { shardApp, type ShardedApp } from '@lolraft/sharding/declared';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type DeclaredNode, defineApp, type ShardedNode, start, Table } from '../../src/index.js';
import { freeMembers, testNodes } from '../support/cluster.js';

const common = { name: 'builds', state: () => ({ rows: new Table<string, number>() }) };
const first = defineApp({
  ...common,
  commands: { run: (_state, _key: string): string => 'first' },
  queries: { build: (_state, _key: string): string => 'first' },
});
const second = defineApp({
  ...common,
  commands: { run: (_state, _key: string): string => 'second' },
  queries: { build: (_state, _key: string): string => 'second' },
});
type Node = DeclaredNode<typeof first>;
const IDS = ['n1', 'n2', 'n3'];
/** Two keys that are in different groups if the app is sharded. */
const KEYS = ['a', 'z'];

/** A host holds only the calls of its own replicas, and a new service makes its first split in the background. */
async function hasBothShards(node: Node): Promise<boolean> {
  const { host, admin } = node as unknown as ShardedNode<ShardedApp<typeof first>>;
  const groups = [...host.groups.values()];
  const votes = groups.every((group) => group.configuration.voters.length === IDS.length);
  return groups.length === 3 && votes && (await admin.map()).shards.length === 2;
}

for (const hasShards of [false, true])
  describe(`the own calls of a node that has just started, ${hasShards ? 'with' : 'without'} shards`, function () {
    this.timeout(120_000);
    const nodes = testNodes();

    async function run(id: string, build: typeof first): Promise<Node> {
      const app = hasShards ? shardApp(build, { run: (key) => key, build: (key) => key }) : build;
      const options = { ...nodes.options(id), ...(hasShards && { shards: { splitAt: ['m'] } }) };
      return nodes.adopt(await start({ ...options, app: app as typeof first }));
    }

    async function started(): Promise<void> {
      nodes.members = await freeMembers(IDS);
      const all = await Promise.all(IDS.map((id) => run(id, first)));
      for (const key of KEYS) await all[0]!.commands.run(key);
      if (hasShards)
        await until(() => Promise.all(all.map(hasBothShards)).then((each) => each.every(Boolean)), 'the split');
      await until(() => all.every((node) => node.health().ready), 'all are ready');
    }

    /** Returns the builds that the node's first calls meet. */
    async function deploy(id: string, build: typeof first): Promise<string> {
      await nodes.stop(id);
      const node = await run(id, build);
      const builds = await Promise.all(KEYS.flatMap((key) => [node.commands.run(key), node.queries.build(key)]));
      await until(() => node.health().ready, `${id} is ready`);
      return [...new Set(builds)].join();
    }

    it('meet the new build in a deploy, also if an old node restarts, and the old one after a rollback', async () => {
      await started();
      expect(await deploy('n1', first)).to.equal('first');
      expect(await deploy('n2', second)).to.equal('second');
      expect(await deploy('n3', first)).to.equal('second');
      for (const id of ['n3', 'n1']) expect(await deploy(id, second)).to.equal('second');
      for (const id of ['n1', 'n3']) await deploy(id, first);
      expect(await deploy('n2', first)).to.equal('first');
    });

    it('end by their timeout, their signal or the close if there is no leader, and local reads go on', async () => {
      await started();
      for (const id of IDS) await nodes.stop(id);
      const node = await run('n1', second);
      const waiting = rejects(node.commands.run('a'), { code: 'CLOSED', outcome: 'not_applied' });
      await rejects(node.commands.run('a', { timeout: 50 }), { code: 'DEADLINE_EXCEEDED', outcome: 'not_applied' });
      await rejects(node.queries.build('a', { signal: AbortSignal.timeout(10) }), { code: 'ABORTED' });
      expect(await node.queries.build('a', { level: 'local' })).to.equal('second');
      await node.close();
      await waiting;
    });
  });
