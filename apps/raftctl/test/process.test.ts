import { execFile } from 'node:child_process';
import { mkdtemp, readdir, rm, truncate } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { RaftHost } from '@lolraft/raft-core';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import { RocksStorage } from '@lolraft/storage-rocksdb';
import { freePort, until } from '@lolraft/tool-process-kit';
import { WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { ELECTION_MS } from './support/cluster.js';
import { listApp } from './support/list-app.js';

const PROGRAM = fileURLToPath(new URL('../../bin/raftctl.cjs', import.meta.url));

interface Ended {
  readonly code: number | string | null;
  readonly out: string;
  readonly err: string;
}

function raftctl(env: NodeJS.ProcessEnv, ...args: string[]): Promise<Ended> {
  return new Promise((resolve) => {
    execFile(process.execPath, [PROGRAM, ...args], { env: { ...process.env, ...env } }, (error, out, err) => {
      resolve({ code: error === null ? 0 : (error.code ?? null), out, err });
    });
  });
}

describe('the process raftctl', function () {
  let folder = '';
  let directory = '';
  let address = '';
  let node: RaftHost;
  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'lol-raftctl-'));
    directory = path.join(folder, 'n1');
    const port = await freePort();
    address = `ws://127.0.0.1:${port}`;
    node = await RaftHost.start({
      id: 'n1',
      initial: 'new',
      cluster: { name: 'raftctl', token: folder },
      members: [{ id: 'n1', address }],
      groups: { main: { app: listApp() } },
      consensus: { electionTimeoutMin: ELECTION_MS, electionTimeoutMax: ELECTION_MS + 200 },
      transport: new WsTransport({ listen: `127.0.0.1:${port}` }),
      storage: await RocksStorage.open(directory),
      snapshots: new FsSnapshots(path.join(directory, 'snapshots')),
    });
    await until(() => node.group('main').status().commitIndex > 0, 'the node leads');
  });
  after(async () => {
    await node.close();
    await rm(folder, { recursive: true });
  });

  it('talks to a cluster over WebSockets, named by an option or the environment', async () => {
    const learner = await raftctl({}, '--endpoints', address, 'add', 'n2', 'ws://127.0.0.1:1', '--learner');
    expect([learner.code, learner.err]).to.deep.equal([0, '']);
    const { code, out } = await raftctl({ RAFTCTL_ENDPOINTS: address }, 'members', '--json');
    expect(code).to.equal(0);
    expect(JSON.parse(out)).to.have.nested.property('members[1].role', 'learner');
    const status = await raftctl({ RAFTCTL_ENDPOINTS: address }, 'status');
    expect(status.code).to.equal(1);
    expect(status.err).to.match(/^raftctl: n2 is down: start it.*\n$/);
    expect(status.out).to.match(/n2 +ws:\/\/127\.0\.0\.1:1 .*unreachable/);
    const gone = await raftctl({ RAFTCTL_ENDPOINTS: address }, 'remove', 'n2');
    expect(gone.code, gone.err).to.equal(0);
    expect((await raftctl({ RAFTCTL_ENDPOINTS: address }, 'status')).code).to.equal(0);
  });

  it('saves a backup of any app, replaces none by accident, and finds damage', async () => {
    const env = { RAFTCTL_ENDPOINTS: address };
    const file = path.join(folder, 'backup');
    const saved = await raftctl(env, 'snapshot', 'save', file, '--json');
    expect(saved.code, saved.err).to.equal(0);
    const { index, size } = JSON.parse(saved.out) as { index: number; size: number };
    const info = await raftctl({}, 'snapshot', 'info', file, '--json');
    expect(JSON.parse(info.out)).to.include({ cluster: node.clusterId, index });
    expect((await raftctl(env, 'snapshot', 'save', file)).err).to.include('--force');
    await truncate(file, size - 1);
    expect((await raftctl({}, 'snapshot', 'verify', file)).code).to.equal(1);
    await rm(file);
  });

  it('exits with 1 on failure and 2 on wrong usage, with a one-line reason', async () => {
    const unreachable = await raftctl({}, '--endpoints', 'ws://127.0.0.1:1', 'info');
    expect(unreachable.code).to.equal(1);
    expect(unreachable.err).to.match(/^raftctl: no node responds: [^\n]*\n$/);
    const json = await raftctl({}, '--endpoints', 'ws://127.0.0.1:1', 'info', '--json');
    expect(JSON.parse(json.err)).to.have.nested.property('error.code', 'UNAVAILABLE');
    for (const args of [['dance'], ['add', 'n2'], ['add', '../n2', 'x'], ['--timeout', '0', 'info']]) {
      const { code, err } = await raftctl({ RAFTCTL_ENDPOINTS: address }, ...args);
      expect(code, args.join(' ')).to.equal(2);
      expect(err, args.join(' ')).to.match(/^[^\n]+\n/);
    }
    const help = await raftctl({}, '--help');
    expect([help.code, help.err]).to.deep.equal([0, '']);
    for (const command of ['members', 'metrics', 'plan', 'tune', 'log', 'recover'])
      expect(help.out).to.contain(`  ${command} `);
  });

  it('does not prompt without a terminal', async () => {
    const { code, err } = await raftctl({}, 'recover', directory, '--into', path.join(folder, 'new'));
    expect(code).to.equal(2);
    expect(err).to.match(/this has to be confirmed: on a terminal, or by --yes-i-know\n$/);
    expect(await readdir(folder)).to.deep.equal(['n1']);
  });

  it('refuses the directory of a node that runs in another process, and reads it afterwards', async () => {
    const running = await raftctl({}, 'log', 'verify', directory);
    expect(running.code).to.equal(1);
    expect(running.err).to.match(/^raftctl: .* is in use/);
    await node.close();
    const stopped = await raftctl({}, 'log', 'verify', directory);
    expect([stopped.code, stopped.err]).to.deep.equal([0, '']);
    // The reader of the output may close it early.
    const dumped = await raftctl({}, 'log', 'dump', directory);
    expect(dumped.out.split('\n').length).to.be.greaterThan(3);
  });
});
