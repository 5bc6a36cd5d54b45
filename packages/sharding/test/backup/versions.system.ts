import { systemClock } from '@lolraft/raft-core';
import { CLUSTER_VERSION_MAX } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { hostShardedApp } from '../../src/declared/index.js';
import { released, sharded1, version2 } from '../declared/support/bank.js';
import { DeclaredService } from '../declared/support/service.js';
import { save } from '../support/save.js';

const HOSTS = ['h1', 'h2', 'h3'];

describe('an old backup of shards whose migration has failed in some', function () {
  this.timeout(120_000);
  const owners = ['apple', 'fig', 'melon', 'pear'];

  for (const failing of [
    ['apple', 'melon'],
    ['fig', 'pear'],
  ])
    it(`restores each key with its version, if it fails for ${failing.join(' and ')}`, async () => {
      const next = version2((owner, balance) => {
        if (failing.includes(owner)) throw new Error('a bug');
        return [owner, { cents: 100 * balance }];
      });
      const migrated = owners.filter((owner) => !failing.includes(owner));
      await using old = await new DeclaredService(systemClock()).deploy(released(sharded1));
      const { commands } = old.connect(sharded1);
      for (const owner of owners) {
        await commands.deposit({ owner, amount: 5 }, { idempotencyKey: 'first' });
        await commands.promise({ owner, delay: 3_600_000 });
      }
      // A piece of a move ends here, before a row that fails.
      await commands.note({ owner: 'mango', id: 1, value: 'x'.repeat(300_000) });
      for (const key of 'fmp') await old.admin.split(key);
      await old.deploy(released(next));
      for (const owner of migrated) await old.connect(next).queries.cents(owner);
      const restore = await save(old.service.client);

      await using cluster = new DeclaredService(systemClock());
      for (const id of HOSTS)
        await cluster.service.start([id], { app: hostShardedApp(next, { log: () => undefined }), restore });
      const client = cluster.connect(next);
      const options = { timeout: 30_000 };
      const use = async (owner: string): Promise<void> => {
        const [read, written] = await Promise.all([
          client.queries.balance(owner, options),
          client.commands.deposit({ owner, amount: 0 }, options),
        ]);
        const repeated = await client.commands.deposit({ owner, amount: 5 }, { idempotencyKey: 'first' });
        expect([read, written, repeated], owner).to.deep.equal([5, 5, 5]);
      };
      await Promise.all(owners.map(use));
      await cluster.service.untilMap('it is split', ({ isRestoring }) => isRestoring === undefined);
      expect(await client.status()).to.include({ timers: 4, version: 1 });
      const groups = () => [...cluster.service.node('h1').host.groups.values()];
      await cluster.service.until(
        () => groups().every((group) => group.status().clusterVersion === CLUSTER_VERSION_MAX),
        'the highest version',
      );
      await cluster.deploy(version2());
      for (const owner of owners) expect(await client.queries.cents(owner), owner).to.equal(500);
      await cluster.untilSwitched();
    });
});
