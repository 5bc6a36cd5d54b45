import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { isFree } from '@lolraft/cli/local/internal';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { PROGRAM } from '../support/program.js';

function kvs(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): { code: number | null; out: string; err: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, [PROGRAM, ...args], {
    encoding: 'utf8',
    env: { ...process.env, ...env },
  });
  return { code: status, out: stdout, err: stderr };
}

describe('kvs serve --check-config', () => {
  let folder = '';
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'kvs-config-'));
  });
  after(() => {
    rmSync(folder, { recursive: true, force: true });
  });

  it('reports doubtful times, dates and locations, and prints a file that it accepts', () => {
    const check = [
      'serve',
      '--check-config',
      '--id=n1',
      '--members=n1=ws://127.0.0.1:7001',
      `--data-dir=${path.join(folder, 'new')}`,
    ];
    const { out, err } = kvs([
      ...check,
      '--backup-to=b',
      '--backup-every=1d',
      '--history-time=24',
      '--snapshots=dir:~/s',
    ]);
    expect(err).to.include('relative path').and.include('24 milliseconds').and.include('snapshots takes a local path');
    const file = path.join(folder, 'printed.json');
    writeFileSync(file, out);
    expect(kvs(['serve', '--check-config', '--config', file]).out).to.equal(out);
    const refused = kvs([...check, '--restore=b', '--restore-at=04.03.2026']);
    expect(refused.code).not.to.equal(0);
    expect(refused.err).to.include('ambiguous');
  });

  it('shows that flags win over the environment, that over the file, and the file over the defaults', () => {
    const file = path.join(folder, 'kvs.json');
    writeFileSync(
      file,
      JSON.stringify({
        id: 'n1',
        members: { n1: 'ws://127.0.0.1:7001' },
        clusterName: 'file',
        clusterToken: 'file',
        maxValueBytes: 10,
      }),
    );
    const { code, out } = kvs(['serve', '--check-config', '--config', file, '--cluster-name', 'flag'], {
      KVS_CLUSTER_NAME: 'environment',
      KVS_CLUSTER_TOKEN: 'environment',
    });
    expect(code).to.equal(0);
    expect(JSON.parse(out)).to.include({
      clusterName: 'flag',
      clusterToken: 'environment',
      maxValueBytes: 10,
      snapshotKeep: 1,
    });
  });

  it("accepts etcd's equivalent flags, with URLs as in etcd", () => {
    const cluster = ['--initial-cluster', 'n1=ws://127.0.0.1:7001', '--initial-cluster-state', 'new'];
    const rest = ['--initial-cluster-token', 'secret', '--quota-backend-bytes', '1000000000'];
    const own = ['serve', '--check-config', '--name', 'n1', ...cluster, ...rest, '--listen-client-urls'];
    // Flags win over the environment, by whatever name.
    const { code, out, err } = kvs([...own, 'http://127.0.0.1:2379'], { KVS_ID: 'n2' });
    expect(code, err).to.equal(0);
    const same = { id: 'n1', initial: 'new', clusterToken: 'secret', quotaBytes: 1_000_000_000 };
    expect(JSON.parse(out)).to.include({ ...same, etcdListen: '127.0.0.1:2379' });
    expect(kvs([...own, 'https://127.0.0.1:2379']).err).to.include('without tlsCert it is http:');
    expect(kvs([...own, 'http://127.0.0.1:2379,http://127.0.0.1:2380']).err).to.include('takes one address');
  });

  it('skips the empty parts of lists', () => {
    const lists = ['--members', ',n1=ws://127.0.0.1:7001, ', '--groups', 'a,,b,', '--http-members', 'n1=http://a:1, '];
    const { code, out, err } = kvs(['serve', '--check-config', '--id', 'n1', ...lists]);
    expect(code, err).to.equal(0);
    expect(JSON.parse(out)).to.deep.include({ groups: ['a', 'b'] });
    for (const flag of ['--members', '--join'])
      expect(kvs(['serve', '--check-config', '--id', 'n1', flag, ',']).code, flag).to.equal(2);
  });

  it('exits with 2 and a one-line error', () => {
    for (const args of [
      ['serve', '--id', 'n1'],
      ['serve', '--config', path.join(folder, 'none.json')],
      ['serve', '--nonsense'],
      ['nonsense'],
    ]) {
      const { code, err, out } = kvs(args);
      expect(code, args.join(' ')).to.equal(2);
      expect(out).to.equal('');
      expect(err.trim().split('\n')).to.have.length(1);
    }
  });
});

describe('kvs serve without any setting', function () {
  this.timeout(300_000);
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('KVS_')));
  let folder = '';
  before(() => {
    folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'kvs-development-')));
  });
  after(() => {
    rmSync(folder, { recursive: true, force: true });
  });

  /** Runs the node while `use` does something with it. */
  async function served(use: () => void): Promise<string> {
    const node = spawn(process.execPath, [PROGRAM, 'serve'], { cwd: folder, env });
    const ended = once(node, 'close');
    let err = '';
    node.stderr.on('data', (chunk: Buffer) => (err += chunk.toString()));
    try {
      for await (const line of createInterface(node.stdout)) {
        if (!line.includes('"msg":"ready"')) continue;
        use();
        break;
      }
      node.stdout.resume();
    } finally {
      node.kill();
      await ended;
    }
    return err;
  }

  it('is one node at the default address, which keeps its data and says where', async function () {
    // Another node may already use the default port.
    if (!(await isFree(7001))) this.skip();
    const client = (...args: string[]) =>
      spawnSync(process.execPath, [PROGRAM, ...args], { encoding: 'utf8', env }).stdout;
    const output = await served(() => {
      expect(client('put', 'k', 'kept')).to.match(/^revision/);
    });
    expect(output).to.equal(
      `kvs: one node for development at ws://127.0.0.1:7001; its data is in ${path.join(folder, 'data', 'development')}\n`,
    );
    let found = '';
    await served(() => {
      found = client('get', 'k');
    });
    expect(found).to.equal('kept\n');
  });

  it('bootstraps nothing if some settings are present and others are missing', () => {
    const { code, err } = kvs(['serve', '--data-dir', folder], { KVS_ID: '' });
    expect([code, err.startsWith('kvs: id must be')]).to.deep.equal([2, true]);
  });
});
