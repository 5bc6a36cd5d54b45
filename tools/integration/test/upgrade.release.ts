import { copyFileSync, mkdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { RaftClient } from '@lolraft/raft-client';
import { nodeId } from '@lolraft/raft-core';
import { type Command, ProcessCluster, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KINDS } from './runbooks/kinds.js';

/** The soak builds the released checkout, and names its program kvs. tools/compatibility covers the other apps. */
const KVS = process.env['LOL_RELEASED_KVS'];
const BUILDS = { old: path.join(KVS ?? '', '../../../..'), new: path.join(import.meta.dirname, '../../../..') };
const SERVERS = { kvs: ['kvs'], 'kvs with shards': ['kvs', '--shards', '4'], lock: ['lock'], 'app with shards': [] };
/** The released build composes its host. This one uses `start`, with the id of that cluster. */
const SHARD_HOST = `
  import { readFileSync, writeFileSync } from 'node:fs';
  import { ShardHost } from '@lolraft/sharding';
  import { hostShardedApp } from '@lolraft/sharding/declared';
  import { FsSnapshots, openStorage, start, WsClientTransport, WsTransport } from 'lolraft';
  import { shardedTally as app } from './app.mjs';
  const [build, id, folder, list] = process.argv.slice(2);
  const members = Object.fromEntries(list.split(',').map((each) => each.split('=')));
  if (build === 'new') await start({ app, id, folder, members, clusterId: readFileSync(folder + '.id', 'utf8') });
  else {
    const { host } = await ShardHost.start({
      id, initial: 'new', cluster: { name: 'tally', token: 'upgrade' }, app: hostShardedApp(app), cuts: () => ['i'],
      members: Object.entries(members).map(([id, address]) => ({ id, address })),
      transport: new WsTransport({ listen: new URL(members[id]).host }), clients: new WsClientTransport(),
      storage: await openStorage(folder), snapshots: new FsSnapshots(folder + '/snapshots'),
    });
    writeFileSync(folder + '.id', host.clusterId);
  }
  console.log('{"msg":"ready"}');`;

(KVS === undefined ? describe.skip : describe)('a rolling upgrade from the released build, with a rollback', () => {
  for (const [kind, [program, ...flags]] of Object.entries(SERVERS))
    it(`keeps each write of ${kind}`, async () => {
      await using cluster = await new ProcessCluster().add('n1', 'n2', 'n3');
      await using spare = await new ProcessCluster().add('n4');
      for (const [build, root] of Object.entries(BUILDS)) {
        const folder = path.join(cluster.folder, build);
        mkdirSync(folder);
        symlinkSync(path.join(root, 'node_modules'), path.join(folder, 'node_modules'));
        copyFileSync(new URL('runbooks/app.js', import.meta.url), path.join(folder, 'app.mjs'));
        cluster.file(`${build}/main.mjs`, SHARD_HOST);
      }
      const command = (id: string, build: keyof typeof BUILDS): Command =>
        program === undefined
          ? [
              process.execPath,
              `${cluster.folder}/${build}/main.mjs`,
              build,
              id,
              cluster.node(id).dataDir,
              cluster.members,
            ]
          : cluster.serveCommand(`${BUILDS[build]}/apps/${program}/bin/${program}.cjs`, id, ...flags);
      await cluster.startAll(({ id }) => command(id, 'old'));
      const connection = { transport: new WsClientTransport(), endpoints: cluster.addresses, timeout: 120_000 };
      const store = KINDS[kind as keyof typeof SERVERS].open(connection);
      await using _ = { [Symbol.asyncDispose]: () => store.close() };
      let [writes, isOver] = [0, false];
      const write = async () => {
        // The delay limits the write rate, so that a restarted node can catch up on a busy machine.
        while (!isOver) await Promise.all([store.write(++writes), setTimeout(10)]);
      };
      await using admin = new RaftClient({ ...connection, transport: new WsClientTransport() });
      const operate = async () => {
        const { hasShards } = KINDS[kind as keyof typeof SERVERS];
        // The released build records this removal without a date or a store.
        const id = nodeId('n4');
        const { address } = spare.node(id);
        if (!hasShards) {
          await admin.changeMembership([{ type: 'add', id, address, role: 'learner' }]);
          await admin.changeMembership([{ type: 'remove', id }]);
        }
        for (const step of ['n1 old', 'n1 new', 'n2 new', 'n1 old', 'n3 new', 'n1 new']) {
          const [id, build] = step.split(' ') as [string, keyof typeof BUILDS];
          await cluster.restart(id, command(id, build));
          const goal = writes + 150;
          await until(() => writes > goal, `writes continue after ${step}`, 120_000);
        }
        if (hasShards) return;
        const script = `${BUILDS.new}/apps/${kind}/bin/${kind}.cjs`;
        await spare.start(id, spare.serveCommand(script, id, '--join', cluster.addresses.join()));
        await admin.changeMembership([{ type: 'add', id, address, role: 'voter' }]);
        expect((await admin.status()).clusterVersion).to.equal(7);
      };
      await Promise.all([operate().finally(() => (isOver = true)), write()]);

      cluster.check();
      for (let n = 1; n <= writes; n++) expect(await store.has(n), `write ${n}`).to.equal(true);
      for (const { id } of cluster.nodes) expect(cluster.log(id)).to.not.match(/replicas differ|has stopped/);
      console.log(`      ${writes} writes`);
    }).timeout(600_000);
});
