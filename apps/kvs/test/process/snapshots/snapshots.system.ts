import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { NodeStatus } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { kvs as call } from '../../support/call.js';
import { PROGRAM } from '../../support/program.js';
import { retryUnavailable, Processes } from '../support/processes.js';
import { resources, withEnvironment } from '../support/resources.js';
import { SingleNode } from '../support/serve.js';
import { Fleet } from '../support/fleet.js';

/** The writes before a node stops: enough for a snapshot. */
const WRITES = 50;
/** Environment variables for all nodes, with limits that cause many snapshots. */
const SMALL = { KVS_SNAPSHOT_ENTRIES: '20', KVS_SNAPSHOT_TRAILING: '5' };

async function kvs(
  ...args: readonly string[]
): Promise<{ readonly code: unknown; readonly out: string; readonly err: string }> {
  const { code, out, err } = await call(args);
  return { code, out: out.toString(), err };
}

describe('snapshots of three processes', function () {
  this.timeout(300_000);
  let restore: () => void;
  let processes: Processes;
  before(async () => {
    restore = withEnvironment(SMALL);
    processes = await Processes.start();
  });
  after(async () => {
    restore();
    await processes[Symbol.asyncDispose]();
  });

  it('a follower that was down while the leader compacted catches up by snapshot, and log and folder stay small', async () => {
    const { cluster } = processes;
    processes.startStream();
    await processes.more(WRITES);
    const away = await processes.follower();
    await cluster.kill(away.id);
    const others = cluster.nodes.filter((node) => node !== away);
    const now = await Promise.all(others.map((node) => processes.status(node)));
    const last = Math.max(...now.map(({ lastIndex }) => lastIndex));
    // Both other nodes must compact their logs, because either may lead when the follower returns.
    await processes.compacted(others, last);
    await cluster.launch(away.id);
    await processes.more(30);
    for (const node of cluster.nodes) {
      const short = ({ snapshotIndex, firstIndex, lastIndex }: NodeStatus): boolean =>
        Math.min(snapshotIndex, firstIndex) > WRITES && lastIndex - firstIndex < 500;
      // Writes go on during this wait: a snapshot is due only once the log has grown by a multiple of the last one.
      await cluster.waitForStatus(node.id, 'keeps a short log', short);
    }
    await processes.stopStream();
    await cluster.whenLed();
    await processes.check();
    expect(cluster.log(away.id)).to.include('"msg":"snapshot installed"');
    for (const { id } of cluster.nodes) {
      const folder = path.join(processes.folder, id, 'snapshots');
      await until(() => resources(folder).length <= 2, `few snapshots of ${id}`);
    }
  });

  it('nodes are killed again and again while they take and install snapshots: nothing acknowledged is lost', async () => {
    const { cluster } = processes;
    processes.startStream();
    for (let round = 0; round < 4; round++) {
      await processes.more(15);
      const victim = await (round % 2 === 0 ? processes.leader() : processes.follower());
      await cluster.kill(victim.id);
      await processes.more(30);
      await cluster.launch(victim.id);
      await cluster.whenLed();
    }
    await processes.more(30);
    await processes.stopStream();
    await cluster.whenLed();
    await processes.check();
  });

  it('a saved snapshot is a file that a new cluster starts from', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-snapshots-'));
    try {
      const file = path.join(folder, 'backup.kvs');
      const cluster = ['--endpoints', processes.cluster.addresses.join()];
      for (const n of [1, 2, 3]) {
        const { code } = await kvs('put', `key${n}`, `value${n}`, ...cluster);
        expect(code).to.equal(0);
      }
      const saved = await kvs('snapshot', 'save', file, ...cluster, '--json');
      expect(saved.code, saved.err).to.equal(0);
      expect(JSON.parse(saved.out)).to.include({ file }).and.to.have.property('index');
      const again = await kvs('snapshot', 'save', file, ...cluster);
      expect(again).to.include({ code: 2 });
      expect(again.err).to.include('--force');
      expect((await kvs('snapshot', 'save', file, '--force', ...cluster)).code).to.equal(0);
      expect((await kvs('snapshot', 'now', ...cluster)).out).to.match(/^ws:\S+ was asked for a snapshot\n$/);
      expect((await kvs('snapshot', 'now', '--wait', ...cluster)).out).to.match(/^ws:\S+: index \d+, \d+ bytes\n$/);
      const node = processes.cluster.addresses[1] ?? '';
      const requested = await kvs('snapshot', 'now', '--node', node, '--json', ...cluster);
      expect(JSON.parse(requested.out)).to.deep.equal({ node, requested: true });
      const { appliedIndex } = await retryUnavailable(() => processes.client.status(node));
      const waited = await kvs('snapshot', 'now', '--wait', '--node', node, '--json', ...cluster);
      const { index } = JSON.parse(waited.out) as { index: number };
      expect(index).to.be.at.least(Math.max(3, appliedIndex));
      const recorded = (await retryUnavailable(() => processes.client.status(node))).snapshotIndex;
      // The export follows the recorded checkpoint, and may include a later comparison entry.
      expect(recorded, 'the node has what was waited for').to.be.at.least(appliedIndex);

      // A save that is interrupted while the node does not respond leaves no file.
      const paused = await processes.follower();
      paused.process?.kill('SIGSTOP');
      const save = ['snapshot', 'save', path.join(folder, 'never.kvs'), '--node', paused.address];
      const child = spawn(process.execPath, [PROGRAM, ...save, ...cluster], { stdio: 'ignore' });
      const ended = once(child, 'exit');
      await until(() => readdirSync(folder).some((name) => name.startsWith('.never.kvs')), 'it has begun');
      child.kill('SIGINT');
      expect(await ended).to.deep.equal([1, null]);
      paused.process?.kill('SIGCONT');
      expect(readdirSync(folder), 'no temporary file is left').to.deep.equal(['backup.kvs']);
      const info = await kvs('snapshot', 'info', file, '--json');
      expect(JSON.parse(info.out)).to.include({ group: 'main' }).and.to.have.property('keys').that.is.at.least(3);

      await using restored = await Fleet.bootstrap(
        ['m1', 'm2', 'm3'],
        ['--cluster-token', 'restored', '--restore', file],
      );
      const endpoints = ['--endpoints', restored.node('m1').address, '--timeout', '30000'];
      const get = await kvs('get', 'key2', ...endpoints);
      expect(get).to.include({ code: 0, out: 'value2\n' });
      expect((await kvs('put', 'key4', 'value4', ...endpoints)).code).to.equal(0);

      // After the bootstrap, a node does not read the file again.
      await restored.terminate('m3');
      rmSync(file);
      await restored.start('m3');
      const level = ['--level', 'local', '--endpoints', restored.node('m3').address, '--timeout', '30000'];
      expect((await kvs('get', 'key1', ...level)).out).to.equal('value1\n');
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });

  it('says what is wrong with a file', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-snapshots-'));
    try {
      const file = path.join(folder, 'nonsense');
      writeFileSync(file, 'nonsense');
      const err =
        `kvs: ${file} is not a readable backup: this is not a lol snapshot. Name a file of "snapshot save", or a ` +
        'file of "etcdctl snapshot save". Unpack it first if it is compressed\n';
      expect(await kvs('snapshot', 'info', file)).to.include({ code: 1, err });
      expect((await kvs('snapshot', 'info', path.join(folder, 'nothing'))).err).to.include('cannot be read');
      await using node = await SingleNode.create();
      const refused = await node.failToStart({ more: ['--restore', file, '--log-level', 'silent'] });
      expect(refused).to.deep.equal({ code: 1, stderr: err });
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });
});
