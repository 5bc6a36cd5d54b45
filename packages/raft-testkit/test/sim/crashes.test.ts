import { setImmediate } from 'node:timers/promises';
import { type AppliedCommand, groupId, type RaftApp } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { DurableSimApp } from '../../src/sim/durable/durable-app.js';
import { useDurableApps } from '../../src/sim/durable/durable-apps.js';
import { SimCluster } from '../../src/sim/index.js';
import { encodeCommand } from '../../src/sim/workload/command.js';
import { agreed, settled, stateOf, write } from './support.js';

const FILES = { syncMax: 1, syncFailures: 0, kills: 1, fileFaultEvery: Infinity, backupEvery: Infinity };

describe('a crashed process', () => {
  it('applies no entries whose read has ended in the event of the crash', async () => {
    const applied: number[] = [];
    const app = (): RaftApp => ({
      install: () => undefined,
      query: (request) => request,
      apply: (commands) =>
        commands.map(({ index, payload }) => {
          applied.push(index);
          return payload;
        }),
    });
    const cluster = await settled({ nodes: 1, app, consensus: { logCacheBytes: 0 } });
    const node = cluster.node(0);
    node.process?.input(() => void node.group(0)?.write(Uint8Array.of(1)));
    await cluster.until('the command is applied', () => applied.length > 0);
    await agreed(cluster);
    node.crash();
    applied.length = 0;
    node.start();
    await cluster.until('the node has started', () => node.host !== undefined);
    node.disk.hang();
    await cluster.pass(100);
    expect(applied).to.deep.equal([]);
    node.disk.resume();
    node.crash();
    await setImmediate();
    expect(applied).to.deep.equal([]);
  });

  for (const kind of ['inPlace', 'appendOnly'] as const)
    it(`changes no files of the format ${kind}, and reaches neither a checker nor the trace`, async () => {
      const lines: string[] = [];
      const cluster = new SimCluster({ seed: 1, nodes: 1, compaction: {}, onLine: (line) => lines.push(line) });
      const [directory] = useDurableApps(cluster, { ...FILES, kind });
      cluster.startAll();
      const node = await agreed(cluster);
      await write(cluster, 0, 1);
      const [app, host, { log, term }] = [node.app(0) as DurableSimApp, node.host!, stateOf(node)];
      node.crash();
      const { files } = directory!.replica(0);
      const observed = () => ({ files: files.copy(), lines: [...lines], violation: cluster.kernel.violation });
      const before = observed();

      // The log lacks this entry, which several checkers would report.
      const payload = encodeCommand(cluster.put(0, 2));
      const command: AppliedCommand = { index: log.lastIndex + 1, term, time: 0, payload };
      await app.apply([command]);
      expect(observed()).to.deep.equal(before);
      app.durableState.checkpointRecorded?.(command.index);
      await app.install(undefined);
      host.events.emit('snapshotTaken', { group: groupId('main'), index: command.index, size: 0, milliseconds: 0 });
      expect(observed()).to.deep.equal(before);
    });
});
