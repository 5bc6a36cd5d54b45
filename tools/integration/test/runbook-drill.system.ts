import { execFile } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { freePort, LocalCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { defineApp, start } from 'lolraft';
import { describe, it } from 'mocha';
import { blocksOf } from './support/pages/pages.js';
import { root } from './support/pages/root.js';
import { bin } from './support/shell.js';

const shop = (define: typeof defineApp) =>
  define({
    name: 'shop',
    state: () => ({ orders: [] as string[] }),
    commands: { order: ({ orders }, item: string) => orders.push(item), clear: (state) => void (state.orders = []) },
    queries: { orders: ({ orders }) => orders },
  });

describe('the drill of the runbook', function () {
  this.timeout(120_000);

  it('shows deleted rows beside a running cluster', async () => {
    await using cluster = new LocalCluster();
    const run = async (...args: string[]) =>
      (await promisify(execFile)(process.execPath, args, { cwd: cluster.folder })).stdout;
    const to = cluster.path('archive');
    const node = cluster.adopt(await start({ ...cluster.options('n1'), app: shop(defineApp), backup: { to } }));
    await until(() => /^lol_archive_backup_timestamp_seconds \d/m.test(node.metrics()), 'a backup');
    await node.commands.order('tea');
    await node.commands.clear();
    await node.commands.order('later');
    const index = await until(
      async () => /^(\d+) +\S+ +clear/m.exec(await run(bin('raftctl'), 'archive', 'log', to))?.[1],
      'the bad command',
    );
    const program = blocksOf('docs/runbooks/backup-and-restore.md')
      .find(({ language }) => language === 'ts drill')!
      .text.replace('/mnt/backups/shop', to)
      .replace('before: 4711', `before: ${index}`)
      .replace(':7101', `:${await freePort()}`);
    symlinkSync(path.join(root, 'node_modules'), cluster.path('node_modules'));
    writeFileSync(cluster.path('package.json'), '{"type":"module"}');
    writeFileSync(
      cluster.path('app.js'),
      `import { defineApp } from 'lolraft';\nexport const app = (${String(shop)})(defineApp);`,
    );
    writeFileSync(cluster.path('drill.js'), `${program}\nawait drill.close();`);
    expect(await run('drill.js')).to.equal("[ 'tea' ]\n");
    expect(await node.queries.orders()).to.deep.equal(['later']);
  });
});
