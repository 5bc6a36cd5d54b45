import { execFile, execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { type Command, ProcessCluster, quickProgram, until } from '@lolraft/tool-process-kit';
import { GrpcClientTransport } from '@lolraft/transport-grpc';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type Kind, type KindName, KINDS, SHARDS, type Store } from './kinds.js';

const inRepository = (file: string): string => fileURLToPath(new URL(`../../../../../${file}`, import.meta.url));
const binOf = (name: string): string => inRepository(`apps/${name}/bin/${name}.cjs`);
const APP_MAIN = await quickProgram(new URL('app-main.js', import.meta.url));
const OTHER_APP = inRepository('tools/compatibility/fixtures/121e1bc/backups/declared-app.backup');
const WRITES = [1, 2, 3, 4, 5, 6, 7, 8];

function raftctl({ addresses }: ProcessCluster, ...args: string[]): Promise<{ failed: boolean; output: string }> {
  return new Promise((resolve) => {
    execFile(process.execPath, [binOf('raftctl'), '--endpoints', addresses.join(), ...args], (error, out, err) =>
      resolve({ failed: error !== null, output: out + err }),
    );
  });
}

async function succeeds(cluster: ProcessCluster, ...args: string[]): Promise<void> {
  const { failed, output } = await raftctl(cluster, ...args);
  expect(failed, output).to.equal(false);
}

async function refuses(cluster: ProcessCluster, file: string, reason: RegExp): Promise<void> {
  const { failed, output } = await raftctl(cluster, 'init', '--from', file);
  expect(output).to.match(reason).and.not.include('restore.partial');
  expect(failed).to.equal(true);
}

function commandOf(cluster: ProcessCluster, name: KindName, id: string): Command {
  const { hasShards, env }: Kind = KINDS[name];
  const [program = ''] = name.split(' ');
  if (program !== 'app')
    return cluster.serveCommand(binOf(program), id, '--bootstrap=manual', ...(hasShards ? [`--shards=${SHARDS}`] : []));
  const { port, httpPort, dataDir } = cluster.node(id);
  const variables = {
    ...env,
    ...(hasShards && { APP_SHARDS: SHARDS }),
    APP_ID: id,
    APP_LISTEN: `127.0.0.1:${port}`,
    APP_HTTP_LISTEN: `127.0.0.1:${httpPort}`,
    APP_DATA_DIR: dataDir,
    APP_MEMBERS: cluster.members,
  };
  return ['env', ...Object.entries(variables).map((pair) => pair.join('=')), process.execPath, APP_MAIN];
}

async function waiting(name: KindName, scheme: string, ...ids: string[]): Promise<ProcessCluster> {
  const cluster = await new ProcessCluster({ scheme, isReady: (_, log) => log.includes('raftctl init') }).add(...ids);
  return cluster.startAll(({ id }) => commandOf(cluster, name, id));
}

async function forEachWrite<T>(
  kind: Kind,
  cluster: ProcessCluster,
  use: (store: Store, n: number) => Promise<T>,
): Promise<T[]> {
  const transport = cluster.members.includes('grpc:') ? new GrpcClientTransport() : new WsClientTransport();
  const store = kind.open({ transport, endpoints: cluster.addresses });
  return await Promise.all(WRITES.map((n) => use(store, n))).finally(() => store.close());
}

describe('raftctl snapshot save, and init --from', function () {
  this.timeout(180_000);

  it('outlasts the default timeout and a blocked node, with a released backup from a pipe', async () => {
    await using cluster = await waiting('kvs', 'ws', 'n1');
    const { dataDir, process: server } = cluster.node('n1');
    const pipe = path.join(cluster.folder, 'pipe');
    execFileSync('mkfifo', [pipe]);
    const restoring = raftctl(cluster, 'init', '--from', pipe);
    await until(() => existsSync(path.join(dataDir, 'restore.partial')), 'n1 receives');
    process.kill(Number(server?.pid), 'SIGSTOP');
    await writeFile(pipe, readFileSync(OTHER_APP.replace('declared-app', 'kvs-values')));
    await sleep(32_000);
    process.kill(Number(server?.pid), 'SIGCONT');
    expect((await restoring).output).to.include('is created from a backup');
  });

  const cases = [...Object.keys(KINDS).map((name) => [name, 'ws']), ['kvs with shards', 'grpc']] as [
    KindName,
    string,
  ][];
  for (const [name, scheme] of cases)
    it(`restore ${name} over ${scheme}, after refusals that leave no file`, async () => {
      const kind: Kind = KINDS[name];
      await kind.prepare?.();
      await using old = await waiting(name, scheme, 'old');
      await succeeds(old, 'init');
      await forEachWrite(kind, old, (store, n) => store.write(n));
      const backup = path.join(old.folder, 'backup');
      await succeeds(old, 'snapshot', 'save', backup);
      await refuses(old, backup, /a cluster exists already, so nothing was restored/);

      await using cluster = await waiting(name, scheme, 'n1', 'n2', 'n3');
      const { dataDir } = cluster.node('n1');
      const files = () =>
        readdirSync(dataDir, { recursive: true, withFileTypes: true }).flatMap((each) =>
          each.isFile() ? each.name : [],
        );
      const before = files();
      writeFileSync(`${backup}.cut`, readFileSync(backup).subarray(0, -3));
      await refuses(cluster, `${backup}.cut`, /n1 has restored nothing: the file is not a complete backup/);
      await refuses(cluster, OTHER_APP, /n1 has restored nothing: .* app/);
      expect(files()).to.have.members(before);

      await succeeds(cluster, 'init', '--from', backup);
      expect(await forEachWrite(kind, cluster, (store, n) => store.has(n))).not.to.include(false);
      await until(() => !existsSync(path.join(dataDir, 'restore.partial')), 'the copy is deleted');
    });
});
