import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ProcessCluster, until } from '@lolraft/tool-process-kit';
import { GrpcClientTransport } from '@lolraft/transport-grpc';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { root } from '../support/pages/root.js';
import { type Kind, type KindName, KINDS, type Store } from './kinds.js';
import { commandOf, raftctl, succeeds } from './processes.js';

const OTHER_APP = path.join(root, 'tools/compatibility/fixtures/121e1bc/backups/declared-app.backup');
const WRITES = [1, 2, 3, 4, 5, 6, 7, 8];

async function refuses(cluster: ProcessCluster, file: string, reason: RegExp): Promise<void> {
  const { failed, output } = await raftctl(cluster, 'init', '--from', file);
  expect(output).to.match(reason).and.not.include('restore.partial');
  expect(failed).to.equal(true);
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
