import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { listBackups, listHistories } from '@lolraft/node/internal';
import { RESTORE_GAP } from '@lolraft/raft-core';
import { FsArchive } from '@lolraft/snapshot-fs';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type RaftAppFactory, type RaftAppNode, start } from '../../src/index.js';
import { failure, freeMembers, testNodes } from '../support/cluster.js';
import { durableJournal, foldingJournal, Journal, textOf } from './support.js';

describe('the restore of a RaftApp', () => {
  const nodes = testNodes();
  const archive = () => new FsArchive(nodes.path('archive'));
  const read = async (node: RaftAppNode) => textOf(await node.read(new Uint8Array()));
  beforeEach(async () => {
    nodes.members = await freeMembers(['n1']);
    mkdirSync(archive().location);
  });

  async function run(app: RaftAppFactory, more: { readonly drill?: boolean } = {}): Promise<RaftAppNode> {
    const backup = { to: archive(), logInterval: 20, restoreIfEmpty: true };
    return nodes.adopt(await start({ ...nodes.options('n1'), cluster: 'journal', app, backup, ...more }));
  }

  /** Writes after the cluster's first backup, so that a restore replays the command. Returns its index. */
  async function archived(node: RaftAppNode, text: string): Promise<number> {
    await until(async () => (await listBackups(archive(), `${node.raft.clusterId}-0`)).length > 0, 'a backup');
    const { index } = await node.write(Buffer.from(text));
    await until(async () => (await listHistories(archive())).some(({ end }) => end.index >= index), 'the upload');
    return index;
  }

  async function loseDisk(): Promise<void> {
    await nodes.stop('n1');
    rmSync(nodes.path('n1'), { recursive: true });
  }

  const only = new Journal();
  const FACTORIES: Record<string, RaftAppFactory> = {
    'fold and steps': foldingJournal,
    'a durable state': durableJournal,
    'a single instance': () => only,
  };
  for (const [name, factory] of Object.entries(FACTORIES))
    it(`replays the archive of an app with ${name}, in one instance at a time`, async () => {
      let open = 0;
      const folders: string[] = [];
      const app: RaftAppFactory = (context) => {
        expect(open++).to.equal(0);
        folders.push(context.folder);
        context.onClose(() => open--);
        return factory(context);
      };
      const lost = await archived(await run(app), 'a');
      await loseDisk();
      const restored = await run(app);
      expect((await restored.write(Buffer.from('b'))).index).to.be.above(lost + RESTORE_GAP);
      expect(folders.map(existsSync)).to.deep.equal([true, false, false, true]);
      await restored.raft.checkpoint();
      await nodes.stop('n1');
      expect(await read(await run(app))).to.equal('ab');
    });

  it('never replays in the instance of a node that serves', async () => {
    const node = await run(() => only);
    await archived(node, 'a');
    const restore = { from: archive(), before: await archived(node, 'b') };
    const members = { drill: 'ws://127.0.0.1:0' };
    const options = { ...nodes.options('drill'), cluster: 'journal', members, restore, drill: true };
    expect((await failure(start({ ...options, app: () => only }))).message).to.include('RaftApp of another node');
    expect(await read(nodes.adopt(await start({ ...options, app: () => new Journal() })))).to.equal('a');
    expect(await read(node)).to.equal('ab');
  });

  it('begins a gap above an earlier restore that the archive has', async () => {
    const app = () => new Journal();
    await archived(await run(app), 'a');
    await loseDisk();
    const byClockAlone = (await (await run(app, { drill: true })).write(Buffer.from('b'))).index;
    await loseDisk();
    // With another name, this attempt is not the one that the next node continues.
    const attempt = { cluster: 'attempt', restore: { from: archive() }, backup: { to: archive(), logInterval: 20 } };
    await archived(nodes.adopt(await start({ ...nodes.options('n1'), ...attempt, app })), 'b');
    await loseDisk();
    const { index, value } = await (await run(app)).write(Buffer.from('c'));
    expect(textOf(value)).to.equal('ac');
    expect(index).to.be.at.least(byClockAlone + RESTORE_GAP);
  });

  it('repeats no index of an earlier restore of the same bytes', async () => {
    const app = () => new Journal();
    let last = await archived(await run(app), 'a');
    for (let attempt = 0; attempt < 2; attempt++) {
      await loseDisk();
      // A drill leaves the archive as it is.
      const { index, value } = await (await run(app, { drill: true })).write(Buffer.from('b'));
      expect(textOf(value)).to.equal('ab');
      expect(index).to.be.above(last + 10);
      last = index;
    }
  });
});
