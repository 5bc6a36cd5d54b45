import type { AppliedCommand } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type RaftApp, start } from '../../src/index.js';
import { freeMembers, testNodes } from '../support/cluster.js';
import { Journal, textOf } from './support.js';

describe('a leader whose apply hangs', () => {
  const nodes = testNodes();

  it('hands over, so that waiting and new writes pass, and catches up when its app resumes', async () => {
    const locks = new Map<string, Promise<void>>();
    const appOf = (id: string): RaftApp => {
      const journal = new Journal();
      return {
        async apply(commands: readonly AppliedCommand[]) {
          await locks.get(id);
          return journal.apply(commands);
        },
        query: () => journal.query(),
        snapshot: () => journal.snapshot(),
        install: (snapshot) => journal.install(snapshot),
      };
    };
    const members = await freeMembers(['n1', 'n2', 'n3']);
    const all = await Promise.all(
      Object.keys(members).map(async (id) =>
        nodes.adopt(await start({ ...nodes.options(id), cluster: 'journal', members, app: () => appOf(id) })),
      ),
    );
    await all[0]!.write(Buffer.from('a'));
    const leader = await all[0]!.raft.waitForLeader();
    const hanging = all.find(({ raft }) => raft.id === leader)!;
    const healthy = all.find((node) => node !== hanging)!;

    let unlock = (): void => undefined;
    locks.set(leader, new Promise((resolve) => (unlock = resolve)));
    const held = healthy.write(Buffer.from('b'), { timeout: 60_000 });
    try {
      await until(() => (healthy.raft.status().leader ?? leader) !== leader, 'another node leads', 60_000);
      expect(textOf((await held).value)).to.equal('ab');
      expect(textOf((await healthy.write(Buffer.from('c'))).value)).to.equal('abc');
    } finally {
      unlock();
    }
    expect(textOf(await hanging.read(Buffer.from('')))).to.equal('abc');
  }).timeout(90_000);
});
