import { rejects } from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { RaftHost } from '@lolraft/raft-core';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import { MemoryStorage } from '@lolraft/storage-memory';
import { freePort, LocalCluster, ServerProcess } from '@lolraft/tool-process-kit';
import { WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';

const programOf = (name: string) =>
  fileURLToPath(new URL(`../../bin/${name}.cjs`, import.meta.resolve(`@lolraft/${name}`)));

describe('the backup of nodes with a fixed list of groups', function () {
  this.timeout(120_000);
  const nodes = new LocalCluster();
  let [address, file] = ['', ''];
  beforeEach(async () => {
    [address, file] = [`ws://127.0.0.1:${await freePort()}`, nodes.path('backup')];
  });
  afterEach(() => nodes[Symbol.asyncDispose]());

  const run = (name: string, ...args: string[]) =>
    promisify(execFile)(process.execPath, [programOf(name), ...args, '--endpoints', address]);

  async function withKvs(name: string, flags: readonly string[], use: () => Promise<void>): Promise<void> {
    const args = [
      programOf('kvs'),
      'serve',
      '--id',
      'n1',
      '--members',
      `n1=${address}`,
      '--data-dir',
      nodes.path(name),
    ];
    const server = await ServerProcess.start(name, process.execPath, [...args, ...flags], nodes.path(`${name}.log`));
    await use().finally(() => server.stop('SIGTERM'));
  }

  it('of kvs needs --group, and that file restores a cluster with only that group', async () => {
    await withKvs('old', ['--groups', 'main,eu,us'], async () => {
      await run('kvs', 'put', 'key', 'of eu', '--group', 'eu');
      for (const program of ['kvs', 'raftctl'])
        for (const flags of [[], ['--node', address]])
          await rejects(run(program, 'snapshot', 'save', file, ...flags), /not 2 groups \(eu, us\): pass --group for/);
      expect(existsSync(file)).to.equal(false);
      for (const group of ['main', 'eu']) await run('kvs', 'snapshot', 'save', file, '--force', '--group', group);
    });
    const hasKey = async (): Promise<void> =>
      void expect((await run('kvs', 'get', 'key', '--group', 'eu')).stdout).to.include('of eu');
    await withKvs('main', ['--bootstrap', 'manual'], () =>
      rejects(run('raftctl', 'init', '--from', file), /is a backup of group eu, and not of main/),
    );
    await withKvs('sent', ['--bootstrap', 'manual', '--groups', 'eu'], async () => {
      await run('raftctl', 'init', '--from', file, '--group', 'eu');
      await hasKey();
    });
    await withKvs('new', ['--restore', file, '--groups', 'eu'], hasKey);
  });

  it('of a host without metrics needs --group too', async () => {
    const app = () => ({
      apply: () => [],
      query: () => new Uint8Array(),
      install: () => undefined,
      snapshot: () => ({ read: () => ReadableStream.from([Uint8Array.of(1)]) }),
    });
    await using _ = await RaftHost.start({
      id: 'n1',
      members: [{ id: 'n1', address }],
      initial: 'new',
      cluster: { name: 'shop', token: 'test' },
      groups: { main: { app: app() }, anna: { app: app() } },
      transport: new WsTransport({ listen: new URL(address).host }),
      storage: new MemoryStorage(),
      snapshots: new FsSnapshots(nodes.path('snapshots')),
    });
    await rejects(run('raftctl', 'snapshot', 'save', file), /not all 2 groups of n1: pass --group for each/);
    expect(existsSync(file)).to.equal(false);
    await run('raftctl', 'snapshot', 'save', file, '--group', 'main');
  });
});
