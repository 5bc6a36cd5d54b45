import { rejects } from 'node:assert/strict';
import { makeLeader, ProcessCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect, defineApp, jsonCodec, RaftAppClient } from 'lolraft';
import { describe, it } from 'mocha';
import { IDS, installRolling, RELEASED } from './support/rolling.js';

/** The app definition for clients of `fixtures/programs/rolling-class.mjs`. */
const bank = defineApp({
  name: 'bank',
  state: () => ({}),
  commands: { pay: (_, id: number) => id },
  queries: { paid: (): number[] => [] },
});

(RELEASED === undefined ? describe.skip : describe)('a class app of the released build', () => {
  for (const isRolling of [true, false])
    it(`loses no write in ${isRolling ? 'a rolling restart' : 'a crash of all nodes'}`, async () => {
      await using cluster = await new ProcessCluster().add(...IDS);
      const commandOf = installRolling(cluster, 'memory', RELEASED ?? '', 'rolling-class.mjs');
      const startAll = (build: 'old' | 'new', ids = IDS) =>
        Promise.all(ids.map((id) => cluster.start(id, commandOf(id, build, build === 'old' ? 'class' : 'declared'))));
      const killAll = () => Promise.all(IDS.map((id) => cluster.kill(id)));
      await startAll('old');

      await using app = connect(bank, cluster.addresses, { cluster: 'test', timeout: 120_000 });
      const ofClass = new RaftAppClient(app.client, jsonCodec<number, number>());
      const paid: number[] = [];
      const pay = async (write: (id: number) => Promise<unknown>) => {
        for (let i = 0; i < 20; i++) await write(paid.push(paid.length) - 1);
      };
      const deploy = async (id: string, build: 'old' | 'new', signal: 'SIGTERM' | 'SIGKILL') => {
        await cluster.node(id).process?.stop(signal);
        await startAll(build, [id]);
        await makeLeader(app.client, id as never);
        await pay((each) => ofClass.write(each));
      };
      await pay((each) => ofClass.write(each));
      if (isRolling) {
        await deploy('n1', 'new', 'SIGTERM');
        await deploy('n2', 'new', 'SIGKILL');
        // This build takes a snapshot at a graceful stop, which the released one then reads.
        await deploy('n1', 'old', 'SIGTERM');
        await deploy('n3', 'new', 'SIGTERM');
        await cluster.terminate('n1');
        await startAll('new', ['n1']);
      } else {
        await killAll();
        await startAll('new');
      }

      await pay((each) => app.commands.pay(each));
      await until(async () => (await app.status()).migrations !== undefined, 'a log of changes');
      await rejects(ofClass.write(-1), { appCode: 'WRONG_APP' });
      await pay((each) => app.commands.pay(each));
      await killAll();
      await startAll('new');
      expect(await app.queries.paid()).to.deep.equal(paid);
      for (const id of IDS) expect(cluster.log(id)).to.not.match(/docs\/comparison\.md|serves no calls/);
    });
});
