import { type RestoreSource, systemClock } from '@lolraft/raft-core';
import { expect } from 'chai';
import { before, describe, it } from 'mocha';
import { hostShardedApp } from '../../src/declared/index.js';
import type { ShardMap } from '../../src/index.js';
import { inCents, sharded1 } from '../declared/support/bank.js';
import { DeclaredService } from '../declared/support/service.js';
import { save } from '../support/save.js';

const LARGE = 'x'.repeat(500_000);
/** The owners for three shards of 6 MB each, which are too large to be joined. */
const OWNERS = Array.from('amt').flatMap((first) => Array.from({ length: 12 }, (_, i) => `${first}${i}`));

describe('a large backup of the shards of a declared app', function () {
  this.timeout(180_000);
  let restore: RestoreSource;
  let timer: string;

  before('take the backup', async () => {
    await using old = await new DeclaredService(undefined, ['h1']).deploy(sharded1, ['h1']);
    const { commands } = old.connect(sharded1);
    for (const key of 'mt') await old.admin.split(key);
    for (const owner of OWNERS) {
      await commands.deposit({ owner, amount: 10 }, { idempotencyKey: 'first' });
      await commands.note({ owner, id: 1, value: LARGE });
    }
    await commands.send({ owner: 'a0', id: 1 });
    timer = await commands.promise({ owner: 't0', delay: 3_600_000 });
    restore = await save(old.service.client);
  });

  it('keeps tasks and results, and runs no effect before all shards serve', async () => {
    await using cluster = new DeclaredService(systemClock(), ['h1']);
    const maps: ShardMap[] = [];
    const app = hostShardedApp(sharded1);
    app.handle('mail', async () => void maps.push(await cluster.service.node('h1').directory.read()));
    await cluster.service.start(['h1'], { app, restore });
    await cluster.service.until(() => maps.length > 0, 'the effect has run');
    expect(maps[0]?.shards.map(({ group }) => group))
      .to.have.length(3)
      .and.not.include('main');
    const { commands } = cluster.connect(sharded1);
    for (const owner of OWNERS)
      expect(await commands.deposit({ owner, amount: 10 }, { idempotencyKey: 'first' })).to.equal(10);
    expect(await commands.cancel({ owner: 't0', timer })).to.equal(true);
  });

  it('is migrated by the next build', async () => {
    const next = inCents();
    await using cluster = new DeclaredService(systemClock(), ['h1']);
    await cluster.service.start(['h1'], { app: hostShardedApp(next, { log: () => undefined }), restore });
    const { queries } = cluster.connect(next);
    for (const owner of ['a0', 'm0', 't0']) expect(await queries.balance(owner)).to.equal(1_000);
  });
});
