import { execFile } from 'node:child_process';
import { copyFileSync, mkdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import { RaftClient } from '@lolraft/raft-client';
import { nodeId } from '@lolraft/raft-core';
import { type Command, makeLeader, ProcessCluster, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KINDS } from './runbooks/kinds.js';

/** The path of kvs in the released checkout, which the soak builds. tools/compatibility covers the other apps. */
const KVS = process.env['LOL_RELEASED_KVS'];
const BUILDS = { old: path.join(KVS ?? '', '../../../..'), new: path.join(import.meta.dirname, '../../../..') };
const SERVERS = { kvs: ['kvs'], 'kvs with shards': ['kvs', '--shards', '4'], lock: ['lock'], 'app with shards': [] };
/** Each kind with the cluster version of its first group. The released build reaches 10 only by a raise. */
const CASES = [
  ['lock', 1],
  ['kvs', 6],
  ['kvs', 10],
  ['kvs with shards', undefined],
  ['app with shards', undefined],
] as const;
/** A host of an app with shards. The released build composes it. This build uses `start`, with that cluster's id. */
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
  for (const [kind, from] of CASES)
    it(`keeps each write of ${kind}${from === undefined ? '' : `, from cluster version ${from}`}`, async () => {
      const [program, ...flags] = SERVERS[kind];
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
      const store = KINDS[kind].open(connection);
      await using _ = { [Symbol.asyncDispose]: () => store.close() };
      let [writes, isOver] = [0, false];
      const write = async () => {
        // The delay limits the write rate, so that a restarted node can catch up on a busy machine.
        while (!isOver) await Promise.all([store.write(++writes), setTimeout(10)]);
      };
      await using admin = new RaftClient({ ...connection, transport: new WsClientTransport() });
      const version = async () => (await admin.status()).clusterVersion;
      const deploy = async (build: keyof typeof BUILDS, ...ids: string[]) => {
        for (const id of ids) {
          await cluster.restart(id, command(id, build));
          const goal = writes + 100;
          await until(() => writes > goal, `writes continue with the ${build} build on ${id}`, 120_000);
        }
      };
      const operate = async () => {
        if (from === 10) await until(() => admin.raiseClusterVersion(10).then(Boolean, () => false), 'the raise');
        if (from !== undefined) await until(async () => (await version()) === from, `version ${from}`);
        const { hasShards } = KINDS[kind];
        // The released build records this removal without a date or a store.
        const id = nodeId('n4');
        const { address } = spare.node(id);
        if (!hasShards) {
          await admin.changeMembership([{ type: 'add', id, address, role: 'learner' }]);
          await admin.changeMembership([{ type: 'remove', id }]);
        }
        await deploy('new', 'n1');
        await makeLeader(admin, nodeId('n1'));
        expect(await version()).to.equal(10);
        // Once all hosts of an app are upgraded, its logs of calls end, and no rollback is left.
        const isApp = program === undefined;
        const others = isApp ? ['n2'] : ['n2', 'n3'];
        await deploy('new', ...others);
        await deploy('old', 'n1', ...others);
        expect(await version()).to.equal(10);
        await deploy('new', 'n1', 'n2', 'n3');
        if (isApp) {
          const hasSwitched = () =>
            cluster.nodes.some(({ id }) => cluster.log(id).includes('logs changes from now on'));
          await until(hasSwitched, 'a log of calls ends', 120_000);
        } else expect(await version()).to.equal(10);
        const raise = ['cluster-version', 'raise', '--yes', '--endpoints', cluster.addresses.join()];
        const raftctl = `${BUILDS.new}/apps/raftctl/bin/raftctl.cjs`;
        // The command fails until each leader is connected to the node that has just restarted.
        await until(
          () => promisify(execFile)(process.execPath, [raftctl, ...raise]).then(Boolean, () => false),
          'the raise',
        );
        expect(await version()).to.equal(11);
        if (hasShards) return;
        const script = `${BUILDS.new}/apps/${kind}/bin/${kind}.cjs`;
        await spare.start(id, spare.serveCommand(script, id, '--join', cluster.addresses.join()));
        await admin.changeMembership([{ type: 'add', id, address, role: 'voter' }]);
      };
      await Promise.all([operate().finally(() => (isOver = true)), write()]);

      cluster.check();
      for (let n = 1; n <= writes; n++) expect(await store.has(n), `write ${n}`).to.equal(true);
      for (const { id } of cluster.nodes) expect(cluster.log(id)).to.not.match(/replicas differ|has stopped/);
      console.log(`      ${writes} writes`);
    }).timeout(600_000);
});
