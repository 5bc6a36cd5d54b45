import { rename, rm } from 'node:fs/promises';
import path from 'node:path';
import { openStorage, STORAGE_NAMES } from '@lolraft/data-directory';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { copyDirectory, Processes } from '../support/processes.js';

for (const storage of STORAGE_NAMES)
  describe(`three processes whose directories are kept by storage ${storage}`, function () {
    this.timeout(300_000);

    let processes: Processes;

    /**
     * Writes to all three nodes, then without n2, and stops all nodes. `older` is n3's directory between the two
     * phases.
     */
    before(async () => {
      processes = await Processes.start('--storage', storage);
      const { cluster, folder } = processes;
      processes.startStream();
      await processes.more(15);
      await processes.stopStream();
      await cluster.kill('n3');
      copyDirectory(path.join(folder, 'n3'), path.join(folder, 'older'));
      await cluster.launch('n3');
      await cluster.whenLed();
      // n2 must meet the restarted n3, or it could not detect later that n3 starts from an older copy.
      await processes.hasMet(cluster.node('n2'));
      await cluster.kill('n2');
      processes.startStream();
      await processes.more(15);
      await processes.stopStream();
      await Promise.all(['n1', 'n3'].map((id) => cluster.kill(id)));
      for (const { id } of cluster.nodes) copyDirectory(path.join(folder, id), path.join(folder, 'left', id));
    });
    after(() => processes[Symbol.asyncDispose]());

    /** Restores the directories as they were when the last node was killed. */
    async function putBack(): Promise<void> {
      const { cluster, folder } = processes;
      for (const { id } of cluster.nodes) {
        await cluster.kill(id);
        await rm(path.join(folder, id), { recursive: true, force: true });
        copyDirectory(path.join(folder, 'left', id), path.join(folder, id));
      }
    }

    it('bootstrap no new cluster if two directories are wiped, and leave the third unchanged', async () => {
      const { cluster, folder } = processes;
      await putBack();
      const held = async (): Promise<number> => {
        const opened = await openStorage(path.join(folder, 'n2'), { create: false, reserveBytes: 0 });
        const { groups } = await opened.load();
        await opened.close();
        return groups[0]?.lastIndex ?? 0;
      };
      const before = await held();
      for (const id of ['n1', 'n3']) await rm(path.join(folder, id), { recursive: true });
      const logLengths = cluster.nodes.map(({ id }) => cluster.log(id).length);
      await Promise.all(cluster.nodes.map(({ id }) => cluster.launch(id)));
      // An empty node that finds n2 at its start joins that cluster, and does not campaign.
      const hasTried = /"role":"preCandidate"|waits to be added/;
      await until(
        () => cluster.nodes.every(({ id }, i) => hasTried.test(cluster.log(id).slice(logLengths[i]))),
        'each has asked the others for their votes, or waits to be added',
      );
      for (const { id } of cluster.nodes) expect((await cluster.status(id))?.role, id).to.not.equal('leader');
      await Promise.all(cluster.nodes.map(({ id }) => cluster.kill(id)));
      expect(await held()).to.be.at.least(before);
    });

    it('lose nothing if one starts from an older copy while another is behind', async () => {
      const { cluster, folder, writes } = processes;
      await putBack();
      await rm(path.join(folder, 'n3'), { recursive: true });
      await rename(path.join(folder, 'older'), path.join(folder, 'n3'));
      await cluster.launch('n2');
      const third = await cluster.launch('n3');
      await until(() => !third.isRunning, 'n3 is refused, and ends');
      await cluster.launch('n1');
      await writes.untilServed();
      for (const { id, address } of cluster.nodes.slice(0, 2))
        expect(await writes.problemOn(cluster.transport, address), id).to.equal(undefined);
    });
  });
