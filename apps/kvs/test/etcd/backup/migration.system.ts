import { execFile } from 'node:child_process';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { freePorts, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { PROGRAM } from '../../support/program.js';
import { etcdctl, RunningCtl, Served, serveEtcd, serveKvs, skipWithout } from '../support/servers.js';

const DOCUMENT = readFileSync(new URL('../../../../../../docs/etcd.md', import.meta.url), 'utf8');
const [SAVE = '', SERVE = '', INIT = ''] = Array.from(
  DOCUMENT.slice(DOCUMENT.indexOf('### From etcd to kvs')).matchAll(/```sh\n([^`]*)```/g),
  ([, commands]) => commands,
);
const RAFTCTL = fileURLToPath(new URL('../../bin/raftctl.cjs', import.meta.resolve('@lolraft/raftctl')));
const ROOT = ['--user', 'root:rootpw'];

async function outputOf(endpoint: string, ...args: readonly string[]): Promise<string> {
  const { code, stdout, error } = await etcdctl([endpoint], args);
  expect(code, `${args.join(' ')}: ${error}`).to.equal(0);
  return stdout;
}

/** What a move must keep, as text: JSON would round the ids of leases. */
async function contentsOf(endpoint: string): Promise<string[]> {
  const [keys = '', ...users] = await Promise.all(
    [
      ['get', '', '--prefix', '-w', 'fields'],
      ['user', 'list'],
      ['user', 'get', 'alice', '--detail'],
    ].map((args) => outputOf(endpoint, ...ROOT, ...args)),
  );
  return [keys.slice(keys.indexOf('"Key"')), ...users];
}

describe('a move from etcd to kvs', () => {
  const cluster = new Served();
  const fileOf = (name: string): string => path.join(cluster.folder, name);
  let endpoints: readonly string[] = [];
  let contents: string[] = [];
  let [lease, revision] = ['', 0];

  /** The arguments of `sh` for commands of the document. */
  function shell(commands: string, variables: Readonly<Record<string, string>>): string[] {
    const values = Object.entries(variables).map(([name, value]) => `${name}='${value}'`);
    const kvs = `kvs() { exec '${process.execPath}' '${PROGRAM}' "$@"; }`;
    const raftctl = `raftctl() { exec '${process.execPath}' '${RAFTCTL}' "$@"; }`;
    return ['-ec', [`cd '${cluster.folder}'`, 'export ETCDCTL_API=3', kvs, raftctl, ...values, commands].join('\n')];
  }

  const info = (name: string): Promise<{ stdout: string }> =>
    promisify(execFile)(process.execPath, [PROGRAM, 'snapshot', 'info', fileOf(name), '--json']);

  before(async function () {
    skipWithout(this, 'etcdctl', 'etcd');
    await using etcd = await serveEtcd([], { dataDir: fileOf('etcd') });
    const [endpoint = ''] = etcd.endpoints;
    const run = (line: string): Promise<string> => outputOf(endpoint, ...line.split(' '));
    for (let i = 0; i < 8; i++) await run(`put key/${i % 5} ${'x'.repeat(1 + i ** 5)}`);
    lease = /lease ([0-9a-f]+)/.exec(await run('lease grant 600'))?.[1] ?? '';
    await run(`put leased x --lease ${lease}`);
    await using lock = new RunningCtl([endpoint], ['lock', 'mutex', '--ttl', '600']);
    await until(() => lock.stdout.includes('mutex/'), 'the lock is held');
    await run('del key/1');
    revision = Number(/"Revision" : (\d+)/.exec(await run('del key/3 -w fields'))?.[1]);
    for (const line of [
      `compaction --physical ${revision}`,
      'user add root:rootpw',
      'user add alice:pw',
      'user add machine --no-password',
      'role add some',
      'role grant-permission some readwrite key/ --prefix',
      'user grant-role alice some',
      'auth enable',
    ])
      await run(line);
    contents = await contentsOf(endpoint);
    const save = shell(`export ETCDCTL_USER=root:rootpw\n${SAVE}`, { ETCD: endpoint });
    expect((await promisify(execFile)('sh', save)).stdout).to.match(new RegExp(`revision +${revision}\\n`));
    copyFileSync(fileOf('etcd/member/snap/db'), fileOf('copy.db'));
    // The holder of the lock cannot release it without a login.
    await outputOf(endpoint, ...ROOT, 'auth', 'disable');

    ({ endpoints } = await cluster.add('n0', 'n1', 'n2'));
    for (const { id, httpPort } of cluster.nodes) {
      const variables = { ID: id, MEMBERS: cluster.members, DATA: id, LISTEN: `127.0.0.1:${httpPort}` };
      // On loopback, the members would begin an empty cluster before the import.
      await cluster.launch(id, ['sh', ...shell(`export KVS_BOOTSTRAP=manual\n${SERVE}`, variables)]);
    }
    const init = shell(INIT, { MEMBER: cluster.node('n0').address });
    let failure: unknown;
    await until(
      async () => {
        cluster.check();
        failure = await promisify(execFile)('sh', init).then(() => undefined, String);
        return failure === undefined;
      },
      () => `init succeeds. Its last error: ${String(failure)}\n${cluster.logTails}`,
    );
    await cluster.untilServing((each) => etcdctl([each], [...ROOT, 'get', 'x']));
  });
  after(() => cluster[Symbol.asyncDispose]());

  it('keeps keys, revisions, leases and users on each node', async () => {
    for (const endpoint of endpoints) expect(await contentsOf(endpoint)).to.deep.equal(contents);
    const [endpoint = ''] = endpoints;
    expect(await outputOf(endpoint, ...ROOT, 'lease', 'timetolive', lease, '--keys')).to.match(
      /TTL\(600s\).*\[leased\]/,
    );
    expect(await outputOf(endpoint, ...ROOT, 'lease', 'keep-alive', '--once', lease)).to.include(`${lease} keepalived`);
  });

  it('keeps passwords and permissions', async () => {
    const errorOf = async (...args: readonly string[]): Promise<string> => (await etcdctl(endpoints, args)).error;
    expect(await errorOf('--user', 'alice:pw', 'get', 'key/0')).to.equal('');
    expect(await errorOf('--user', 'alice:pw', 'get', 'leased')).to.include('permission denied');
    expect(await errorOf('--user', 'alice:wrong', 'get', 'key/0')).to.include('invalid user ID or password');
    expect(await errorOf('get', 'key/0')).to.include('user name is empty');
  });

  it("continues above etcd's revision and below 10^14, and reports etcd's history as compacted", async () => {
    const [endpoint = ''] = endpoints;
    const header = await outputOf(endpoint, ...ROOT, 'get', 'x', '-w', 'fields');
    expect(Number(/"Revision" : (\d+)/.exec(header)?.[1])).to.be.within(revision + 1, 1e14 - 1);
    const watch = await etcdctl([endpoint], [...ROOT, 'watch', 'key/0', '--rev', String(revision - 1)]);
    expect(watch.error).to.include('compacted');
  });

  it("refuses a copy of a member's database, and a damaged snapshot", async () => {
    const whole: unknown = JSON.parse((await info('etcd.db')).stdout);
    expect(whole).to.include({ format: 'etcd', keys: 5, revision, leases: 2, users: 3 });
    expect(await info('copy.db').catch(String)).to.match(/no checksum.*etcdctl snapshot save/);
    writeFileSync(fileOf('cut.db'), readFileSync(fileOf('etcd.db')).subarray(0, -100));
    const failure: unknown = await info('cut.db').catch((error: unknown) => error);
    expect(failure).to.be.instanceOf(Error).and.have.property('code', 1);
    expect(JSON.stringify(failure)).to.include('cut short');
  });

  it('refuses enabled users for a store with shards', async () => {
    const [port = 0] = await freePorts(1);
    const serve = `kvs serve --id n --members n=ws://127.0.0.1:${port} --data-dir shards --shards 2 --restore etcd.db`;
    const run = promisify(execFile)('sh', shell(serve, {}), { timeout: 30_000 });
    const failure: unknown = await run.catch((error: unknown) => error);
    expect(failure).to.have.property('stderr').that.includes('Start without --shards');
  });

  it('restores what etcdctl saves of kvs, with passwords of both kinds', async () => {
    const [endpoint = ''] = endpoints;
    await etcdctl([endpoint], [...ROOT, 'user', 'passwd', 'alice', '--interactive=false'], 'new');
    await outputOf(endpoint, ...ROOT, 'snapshot', 'save', fileOf('kvs.db'));
    const ready = (at: string): ReturnType<typeof etcdctl> => etcdctl([at], ['--user', 'alice:new', 'get', 'key/0']);
    await using again = await serveKvs(1, ['--restore', fileOf('kvs.db')], { ready });
    expect(await contentsOf(again.endpoints[0] ?? '')).to.deep.equal(contents);
    expect((await etcdctl(again.endpoints, ['get', 'key/0'])).error).to.include('user name is empty');
  });
});
