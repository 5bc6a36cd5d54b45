import { rejects } from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { listBackups } from '@lolraft/node/internal';
import { jsonCodec, type StoredSnapshot, type TypedApp, typedApp } from '@lolraft/raft-core';
import { FsArchive } from '@lolraft/snapshot-fs';
import { LocalCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type RaftAppNode, start } from '../../src/index.js';

/** Lists each command with the version under which it was applied. It makes its snapshots by `fold`. */
function versioned(version: number) {
  let state = '';
  async function load(snapshot: StoredSnapshot | undefined): Promise<string> {
    let text = '';
    for await (const piece of snapshot?.read() ?? []) text += Buffer.from(piece).toString();
    return text;
  }
  const app: TypedApp<string, string> = {
    version,
    apply: (command, { appVersion }) => (state += `${command}@${appVersion} `),
    query: () => state,
    install: async (snapshot) => void (state = await load(snapshot)),
    fold: (old, batches) => ({
      async *read() {
        yield Buffer.from(await load(old));
        for await (const batch of batches)
          for (const { command, appVersion } of batch) yield Buffer.from(`${command}@${appVersion} `);
      },
    }),
  };
  return () => typedApp(app, jsonCodec<string, string>());
}

describe('the version of a RaftApp', function () {
  this.timeout(60_000);

  it('is replayed from the archive, and a restore keeps it', async () => {
    await using cluster = new LocalCluster<RaftAppNode<string, string>>();
    const archive = new FsArchive(cluster.path('archive'));
    const run = async (version: number, more = {}) =>
      cluster.adopt(await start({ ...cluster.options('n1'), cluster: 'versions', app: versioned(version), ...more }));
    const backup = { to: archive, logInterval: 20 };
    let node = await run(1, { backup });
    await node.write('a');
    await until(async () => (await listBackups(archive)).length > 0, 'the first backup');
    await cluster.stop('n1');
    node = await run(2, { backup });
    await node.write('b');
    await node.raft.raiseAppVersion(2);
    await node.write('c');
    await cluster.stop('n1');
    await rejects(run(1), { code: 'UNKNOWN_ENTRY', message: /has app version 2/ });

    const restore = { drill: true, restore: { from: archive } };
    rmSync(cluster.path('n1'), { recursive: true });
    await rejects(run(1, restore), { message: /has app version 2/ });
    rmSync(cluster.path('n1'), { recursive: true, force: true });
    node = await run(3, restore);
    expect((await node.write('d')).value).to.equal('a@1 b@1 c@2 d@2 ');
  });

  it('of a further group reaches the archive after a raise', async () => {
    await using cluster = new LocalCluster<RaftAppNode<string, string>>();
    const archive = new FsArchive(cluster.path('archive'));
    const node = cluster.adopt(
      await start({
        ...cluster.options('n1'),
        cluster: 'versions',
        app: ({ group }) => versioned(group === 'main' ? 1 : 2)(),
        groups: ['eu'],
        backup: { to: archive, logInterval: 20 },
      }),
    );
    async function backupsOf(group: string): Promise<number> {
      let count = 0;
      for await (const name of archive.list('groups/')) if (name.includes(`/${group}/`)) count++;
      return count;
    }
    await until(async () => (await backupsOf('eu')) > 0, 'the first backup');
    // Meanwhile the time passes in which a new group is saved once more.
    await node.createGroup('us');
    await until(async () => (await backupsOf('us')) > 0, 'the backup of another group');
    const before = await backupsOf('eu');
    await node.group('eu').raiseAppVersion(2);
    await until(async () => (await backupsOf('eu')) > before, 'another backup');
  });

  it('goes from main to further groups', async () => {
    await using cluster = new LocalCluster<RaftAppNode<string, string>>();
    const run = async (version: number) =>
      cluster.adopt(
        await start({ ...cluster.options('n1'), cluster: 'versions', app: () => versioned(version)(), groups: ['eu'] }),
      );
    expect((await (await run(1)).group('eu').write('a')).value).to.equal('a@1 ');
    await cluster.stop('n1');
    const node = await run(2);
    await node.createGroup('us');
    expect((await node.group('us').write('a')).value).to.equal('a@1 ');
    await node.group('us').raiseAppVersion(2);
    expect((await node.group('us').write('b')).value).to.equal('a@1 b@2 ');
  });
});
