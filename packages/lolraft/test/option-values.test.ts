import { mkdirSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { openStorage } from '@lolraft/data-directory';
import { InvalidArgumentError, type RaftApp } from '@lolraft/raft-core';
import { MemoryStorage } from '@lolraft/storage-memory';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect, defineApp, jsonCodec, RaftNode, start, typedApp, WsTransport } from '../src/index.js';
import { testCluster } from '../src/testing/index.js';
import { failure, testNodes } from './support/cluster.js';

const app = defineApp({ name: 'counter', state: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });
const echo: RaftApp = {
  apply: (commands) => commands.map(({ payload }) => payload),
  query: (bytes) => bytes,
  install() {},
};

describe('the values of options', function () {
  this.timeout(60_000);
  const nodes = testNodes();
  let lines: string[] = [];
  const log = { warn: (line: string) => lines.push(line) };
  const base = () => ({
    app,
    id: 'n1',
    members: { n1: 'ws://127.0.0.1:0' },
    folder: path.join(nodes.folder, 'n1'),
    endOnSignals: false,
    log,
  });
  const composed = () => ({
    id: 'n1',
    cluster: { name: 'echo', token: '' },
    initial: 'new' as const,
    members: [{ id: 'n1', address: 'ws://127.0.0.1:1' }],
    transport: new WsTransport({ listen: '127.0.0.1:0' }),
    storage: new MemoryStorage(),
    app: echo,
  });
  beforeEach(() => void (lines = []));

  it('are checked by start before it creates a file', async () => {
    for (const [options, message] of [
      [{ folder: 7 }, 'folder must be a string'],
      [{ join: 'false' }, 'join must be true or false'],
      [{ join: 'true' }, 'join must be true or false'],
      [{ endOnSignals: 0 }, 'endOnSignals must be true or false'],
      [{ credential: '' }, 'credential must be a token'],
      [{ tls: true }, 'tls must be an object'],
      [{ limits: 5 }, 'limits must be an object'],
      [{ log: 'debug' }, 'log must be a function'],
      [{ backup: { to: '/b', retention: false } }, 'backup.retention must be'],
      [{ autoRenew: 'yes' }, 'autoRenew must be true or false'],
      [{ snapshots: './snapshots' }, 'snapshots must be a snapshot store'],
      [{ storage: Promise.resolve() }, 'await it'],
      [{ access: 'access.txt' }, 'access must be a policy'],
      [{ services: {} }, 'services must be a list'],
      [
        { tls: { ca: 'ca.pem', cert: 'n1.pem', key: 'n1.key' }, members: { n1: 'wss://127.0.0.1:0' } },
        'not their paths',
      ],
      [{ backup: { to: '/b', keep: '7' } }, 'not a string'],
      [{ compaction: { entries: '5' } }, 'not 5 as a string'],
      [{ http: true }, 'http must be host:port'],
      [{ timeout: 'soon' }, 'timeout must be a time'],
      [{ consensus: { heartbeatInterval: '1h' } }, 'twice the heartbeatInterval'],
      [{ limits: { maxFetches: 0 } }, 'limits.maxFetches must be'],
      [{ backup: { to: 's3:bucket' } }, 'two slashes must follow s3:'],
      [{ backup: { to: 'nas:backups' } }, 'the prefix "nas:" is unknown'],
      [{ backup: { to: 'arn:aws:s3:::bucket' } }, 'the prefix "arn:" is unknown'],
      [{ backup: { to: 's3://key:secret@bucket' } }, 'without credentials'],
      [{ restore: { from: '/archive', at: '2026-06-31T12:00Z' } }, 'June 2026 has no day 31'],
      [{ cluster: 'c', app: typedApp({ apply() {}, query() {}, install() {} }, jsonCodec()) }, 'pass a function'],
    ] as [object, string][]) {
      const error = await failure(start({ ...base(), ...options }));
      expect(error).to.be.instanceOf(InvalidArgumentError);
      expect(error.message).to.include(message).and.not.include('secret');
      expect(readdirSync(nodes.folder), message).to.deep.equal([]);
    }
  });

  it('count as not set if they are null or false', async () => {
    const names = ['join', 'snapshots', 'address', 'limits', 'sqlite', 'tls', 'credential', 'backup', 'bootstrap'];
    for (const [i, value] of [null, false].entries()) {
      await using node = await start({ ...base(), ...Object.fromEntries(names.map((name) => [name, value])) });
      expect(await node.commands.add()).to.equal(i + 1);
    }
    expect(lines).to.deep.equal([]);
  });

  it('warn of an archive with a relative path, and keep one whose name has a colon', async function () {
    // Windows allows no colon in a name.
    if (process.platform === 'win32') this.skip();
    const home = process.cwd();
    process.chdir(nodes.folder);
    try {
      mkdirSync('nas:backups');
      await (await start({ ...base(), backup: { to: 'nas:backups' } })).close();
      expect(lines[0]).to.include(`the local folder ${path.resolve('nas:backups')}`);
    } finally {
      process.chdir(home);
    }
  });

  it('warn if the default folder puts the snapshots outside the folder of an opened storage', async () => {
    const warnings = async (directory: string, folder?: string): Promise<string[]> => {
      await (await start({ ...base(), folder, storage: await openStorage(directory) })).close();
      return lines.splice(0).filter((line) => line.includes('A node needs both'));
    };
    const defaultFolder = path.join('data', 'counter', 'n1');
    const home = process.cwd();
    process.chdir(nodes.folder);
    try {
      expect(await warnings(defaultFolder)).to.deep.equal([]);
      expect(await warnings('log', 'chosen')).to.deep.equal([]);
      expect((await warnings('elsewhere')).join()).to.include(`elsewhere, but its snapshots are in ${defaultFolder}`);
    } finally {
      process.chdir(home);
    }
  });

  it('warn that restoreIfEmpty restores nothing with a cluster id', async () => {
    const backup = { to: path.join(nodes.folder, 'archive'), restoreIfEmpty: true };
    mkdirSync(backup.to);
    await (await start({ ...base(), backup, clusterId: 'c'.repeat(32) })).close();
    expect(lines.join()).to.include('so it restores no backup');
  });

  it('may be times with units', async () => {
    await using node = await start({ ...base(), timeout: '1m', compaction: { interval: '1d' }, listen: undefined });
    node.cron('nightly', '0 3 * * *', () => undefined, { timeout: '2h', catchUpWindow: '1d' });
    await using client = connect(app, node.raft.address, { timeout: '1m', attemptTimeout: '30s', log: console });
    expect(await client.commands.add()).to.equal(1);
    expect(node.raft.getConfig().find(({ name }) => name === 'compaction.interval')?.value).to.equal(86_400_000);
    await using cluster = await testCluster(app, { now: '2030-01-01 02:00 +02', timeout: '1m' });
    await cluster.advance('1d');
    expect(cluster.now).to.deep.equal(new Date('2030-01-02T00:00Z'));
  });

  it('are checked by connect', () => {
    for (const options of [{ transport: 'grpc' }, { timeout: true }, { cluster: 1 }] as object[])
      expect(() => connect(app, 'ws://127.0.0.1:1', options)).to.throw(InvalidArgumentError, Object.keys(options)[0]);
  });

  it('are checked by RaftNode.start, which closes the storage', async () => {
    for (const options of [
      { forward: true },
      { forward: {} },
      { restore: 'file' },
      { snapshots: 'folder' },
      { cluster: 'name' },
      { members: { n1: '' } },
      { clock: Date },
      { transport: 'ws' },
      { app: null },
    ] as object[]) {
      const parts = composed();
      const error = await failure(RaftNode.start({ ...parts, ...options }));
      expect(error).to.be.instanceOf(InvalidArgumentError);
      expect(error.message.split(' ')[0]).to.equal(Object.keys(options)[0]);
      expect((await failure(parts.storage.load())).code).to.equal('CLOSED');
    }
  });

  it('need no codec for an app of bytes', async () => {
    await using node = await RaftNode.start({ ...composed(), limits: { readTimeout: '1m' } });
    await until(() => node.status().leader !== undefined, 'a leader');
    expect([...(await node.write(Uint8Array.of(7))).value]).to.deep.equal([7]);
    expect((await failure(node.write(7 as never))).message).to.include('use typedApp');
  });
});
