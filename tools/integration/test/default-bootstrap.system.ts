// How processes of kvs and lock begin, join and open a cluster if no flag names a bootstrap.
import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Command, DISGUISED_LOOPBACK, ProcessCluster, until } from '@lolraft/tool-process-kit';
import { createToken } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';

const programOf = (name: string): string =>
  fileURLToPath(new URL(`../../../../apps/${name}/bin/${name}.cjs`, import.meta.url));

describe('kvs and lock without --bootstrap', function () {
  this.timeout(120_000);
  let cluster: ProcessCluster;
  afterEach(() => cluster[Symbol.asyncDispose]());

  const serve = (app: string, id: string, ...flags: string[]): Command =>
    cluster.serveCommand(programOf(app), id, ...flags);
  const logged = (id: string, text: string): Promise<unknown> =>
    until(
      () => cluster.log(id).includes(text),
      () => `"${text}" is in: ${cluster.log(id)}`,
    );
  function run([program, ...words]: Command): { status: number | null; output: string } {
    const { status, stdout, stderr } = spawnSync(program, words, { encoding: 'utf8', timeout: 60_000 });
    return { status, output: stdout + stderr };
  }
  const call = (app: string, ...words: string[]) =>
    run([process.execPath, programOf(app), ...words, '--endpoints', cluster.addresses.join()]);
  const exposedEtcd = (): string[] => [
    ...['--etcd-listen', `${DISGUISED_LOOPBACK}:${cluster.node('n1').httpPort}`, '--insecure', 'true'],
  ];

  it("waits for init if only etcd's port is beyond loopback, and then opens without that port", async () => {
    cluster = await new ProcessCluster().add('n1');
    await cluster.launch('n1', serve('kvs', 'n1', ...exposedEtcd()));
    await logged('n1', 'raftctl init --endpoints');
    expect(call('raftctl', 'init').status).to.equal(0);
    expect(call('kvs', 'put', 'a', '1').status).to.equal(0);
    await cluster.restart('n1', serve('kvs', 'n1'));
    expect(call('kvs', 'get', 'a').output).to.equal('1\n');
  });

  it('is initialized, and takes a lost disk back, with an access file and no TLS', async () => {
    cluster = await new ProcessCluster().add('n1', 'n2', 'n3');
    const { token, record } = createToken('ops', 'admin', Infinity);
    const access = ['--access-file', cluster.file('access', `token ops admin never sha256:${record.hash}`)];
    const admin = ['--token-file', cluster.file('token', token)];
    for (const { id, port } of cluster.nodes)
      await cluster.launch(
        id,
        serve('kvs', id, '--listen', `${DISGUISED_LOOPBACK}:${port}`, '--insecure', 'true', ...access),
      );
    await logged('n1', 'Without TLS, this is normal');
    expect(call('raftctl', 'init', ...admin).output).to.include('is created');
    expect(call('kvs', 'put', 'a', '1', ...admin).status).to.equal(0);
    await cluster.terminate('n2');
    cluster.wipe('n2');
    await cluster.start('n2');
    await until(() => call('raftctl', 'status', '--strict', ...admin).status === 0, 'n2 is renewed');
    expect(cluster.nodes.map(({ id }) => cluster.log(id)).join()).to.not.include(token);
  });

  it('joins shards with the token of their nodes, with an access file and no TLS', async () => {
    cluster = await new ProcessCluster().add('n1');
    const { token, record } = createToken('nodes', 'admin', Infinity);
    const file = cluster.file('token', token);
    const access = cluster.file('access', `token nodes admin never sha256:${record.hash}`);
    const flags = ['--shards', '2', '--access-file', access, '--shard-token-file', file];
    await cluster.start('n1', serve('kvs', 'n1', ...flags));
    const via = cluster.addresses;
    await cluster.add('n2');
    const { port, dataDir } = cluster.node('n2');
    const own = ['--id', 'n2', '--listen', `127.0.0.1:${port}`, '--join', via.join(), '--data-dir', dataDir];
    await cluster.launch('n2', [process.execPath, programOf('kvs'), 'serve', ...own, ...flags]);
    await until(
      () => call('raftctl', 'shards', 'ls', '--json', '--token-file', file).output.includes('"n2"'),
      'n2 is a host',
    );
    expect(cluster.log('n1') + cluster.log('n2')).to.not.include(token);
  });

  it('lets only a flag of init skip an archive that cannot be read', async () => {
    cluster = await new ProcessCluster().add('n1');
    const archive = path.join(cluster.folder, 'mount', 'archive');
    await cluster.launch('n1', serve('kvs', 'n1', '--backup-to', archive));
    await logged('n1', 'cannot be read');
    const refused = call('raftctl', 'init', '--timeout', '3s');
    expect(refused.status).to.not.equal(0);
    expect(refused.output).to.include('--skip-unreadable-archive').and.not.include('may have created');
    expect(call('raftctl', 'init', '--skip-unreadable-archive').output).to.include('is created');
  });

  it('begins once the folder of its archive is mounted', async () => {
    cluster = await new ProcessCluster().add('n1');
    const mount = path.join(cluster.folder, 'mount');
    await cluster.launch('n1', serve('kvs', 'n1', '--backup-to', path.join(mount, 'archive')));
    await logged('n1', 'cannot be read');
    mkdirSync(mount);
    await logged('n1', '"role":"leader"');
    expect(call('kvs', 'put', 'a', '1').status).to.equal(0);
  });

  it('lets lock neither join the cluster of kvs, nor open its directory', async () => {
    cluster = await new ProcessCluster().add('n1');
    await cluster.start('n1', serve('kvs', 'n1'));
    expect(call('kvs', 'put', 'a', '1').status).to.equal(0);
    await cluster.add('n2');
    expect(run(serve('lock', 'n2')).output)
      .to.include('runs the cluster')
      .and.include('kvs');
    await cluster.terminate('n1');
    expect(run(serve('lock', 'n1')).output).to.include('was made with another cluster name');
  });

  for (const hasSnapshot of [false, true])
    it(`lets lock serve no nameless directory of kvs, ${hasSnapshot ? 'with' : 'without'} a snapshot`, async () => {
      cluster = await new ProcessCluster().add('n1');
      await cluster.start('n1', serve('kvs', 'n1'));
      expect(call('kvs', 'put', 'a', '1').status).to.equal(0);
      if (hasSnapshot)
        expect(call('raftctl', 'snapshot', 'save', path.join(cluster.folder, 'saved.lol')).status).to.equal(0);
      await cluster.terminate('n1');
      const { dataDir } = cluster.node('n1');
      rmSync(path.join(dataDir, 'cluster-name'));
      const refused = run(serve('lock', 'n1'));
      expect(refused.status, refused.output).to.not.equal(0);
      expect(refused.output).to.include(hasSnapshot ? 'APP_FAILED' : 'was made with another cluster name or token');
      await cluster.start('n1', serve('kvs', 'n1'));
      expect(call('kvs', 'get', 'a').output).to.include('1');
    });

  it('logs no warning and no error while it waits for a member', async () => {
    cluster = await new ProcessCluster().add('n1', 'n2');
    await cluster.start('n1', serve('kvs', 'n1'));
    await logged('n1', 'waits until all members have started');
    expect(call('raftctl', 'init', '--timeout', '2s').output).to.include('before you remove a directory');
    expect(cluster.log('n1')).to.not.match(/"level":"(warn|error)"/);
  });
});
