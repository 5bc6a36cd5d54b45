import { compileGo, makeDataFolder, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { Etcd3 } from 'etcd3';
import { after, afterEach, before, describe, it } from 'mocha';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { ctlFlags, type Deployment, leaderIn, serveProduction, urlOf } from './support/production.js';
import {
  etcdctl,
  expectNothingLost,
  type Served,
  serveKvs,
  skipWithout,
  type ClientReport,
  WRITES,
} from './support/servers.js';

const PROGRAMS = fileURLToPath(new URL('../../../test/etcd/programs', import.meta.url));

/**
 * Runs a client program on three nodes of kvs, and kills their leader midway. Resolves with its final report. The
 * program finds the login, if there is one, in its environment.
 */
async function runThroughKill<T = ClientReport>(
  deployment: Deployment,
  command: string,
  args: (endpoints: readonly string[]) => readonly string[],
): Promise<T> {
  const { kvs, login } = deployment;
  const leader = await leaderIn(deployment);
  // Some clients use only one address, which must not be that of the killed node.
  const endpoints = kvs.endpoints.filter((_, i) => i !== leader);
  const variables = login && { CLIENT_CA: login.caFile, CLIENT_USER: login.user, CLIENT_PASSWORD: login.password };
  const env = { ...process.env, ...variables };
  const child = spawn(command, args(endpoints), { env, stdio: ['ignore', 'pipe', 'pipe'] });
  const ended = once(child, 'close');
  let errors = '';
  child.stderr.on('data', (text: Buffer) => (errors += text.toString()));
  const lines: string[] = [];
  let killed: Promise<void> | undefined;
  for await (const line of createInterface(child.stdout)) {
    if (line === 'ready') killed = kvs.kill(`n${leader}`);
    else lines.push(line);
  }
  const [code] = (await ended) as [number | null];
  expect(code, errors).to.equal(0);
  expect(killed, 'the leader was killed').to.not.equal(undefined);
  await killed;
  return JSON.parse(lines.at(-1) ?? '') as T;
}

describe('clients of etcd keep what they hold when the leader is killed', function () {
  this.timeout(600_000);
  describe('in a new store', () => testClients(async () => ({ kvs: await serveKvs(3) }), 'etcdctl'));
  describe('in an imported store with TLS and an access file', () => testClients(serveProduction, 'etcdctl', 'etcd'));
});

/** @param programs What `serve` needs. */
function testClients(serve: () => Promise<Deployment>, ...programs: readonly string[]): void {
  let deployment: Deployment;
  let kvs: Served;
  let client: Etcd3 | undefined;

  before(async function () {
    skipWithout(this, ...programs);
    deployment = await serve();
    ({ kvs } = deployment);
  });
  after(async () => {
    await kvs?.[Symbol.asyncDispose]();
  });
  /** Gives the next client three nodes again, and an empty store. */
  afterEach(async () => {
    client?.close();
    client = undefined;
    for (const { id, process } of kvs.nodes) if (process?.isRunning === false) await kvs.start(id);
    const clear = [...ctlFlags(deployment), 'del', '', '--prefix'];
    await kvs.untilServing((endpoint) => etcdctl([urlOf(deployment, endpoint)], clear));
  });

  const skipWithoutPython = (context: Mocha.Context, module: string, installed: string): void => {
    if (spawnSync('/usr/bin/python3', ['-c', `import ${module}`]).status === 0) return;
    console.log(`      skipped: ${installed} is not installed`);
    context.skip();
  };

  // This test comes first: its watch begins at the current revision, and no write has followed the import yet.
  it('Patroni: which of two databases leads', async function () {
    skipWithoutPython(this, 'patroni.dcs.etcd3, idna', 'patroni or python3-idna');
    const script = path.join(PROGRAMS, 'patroni_members.py');
    const report = await runThroughKill<object>(deployment, '/usr/bin/python3', (endpoints) => [
      script,
      endpoints.join(),
    ]);
    expect(report).to.deep.equal({ database: '7' });
  });

  it("Node's etcd3: a lock, a lease, an election and a watch", async () => {
    const { login } = deployment;
    const etcd = new Etcd3({
      // With TLS, grpc-js would send an IP address as the server's name, which Node refuses.
      hosts: kvs.endpoints.map((endpoint) => urlOf(deployment, endpoint).replace('127.0.0.1', 'localhost')),
      ...(login && {
        credentials: { rootCertificate: readFileSync(login.caFile) },
        auth: { username: login.user, password: login.password },
      }),
    });
    client = etcd;
    const seen: number[] = [];
    const watcher = await etcd.watch().prefix('count/').create();
    watcher.on('put', (kv) => seen.push(Number(kv.value.toString())));
    const lease = etcd.lease(60);
    let isLost = false;
    lease.on('lost', () => (isLost = true));
    await lease.put('leased').value('here');
    const campaign = etcd.election('boss', 60).campaign('me');
    await campaign.wait();
    const lock = await etcd.lock('mine').ttl(60).acquire();

    const written: number[] = [];
    let killed: Promise<void> | undefined;
    for (let n = 0; n < WRITES; n++) {
      if (n === WRITES / 4) {
        killed = kvs.kill(`n${await leaderIn(deployment)}`);
      }
      try {
        await etcd.put(`count/${n}`).value(n);
        written.push(n);
      } catch {
        // The write in flight may or may not have been applied.
      }
    }
    await killed;
    await etcd.put('count/end').value(WRITES);
    await until(() => seen.includes(WRITES), 'the last write is seen');
    expectNothingLost({ written, seen });

    expect(await etcd.get('leased').string()).to.equal('here');
    expect(await etcd.election('boss').leader()).to.equal('me');
    // etcd3 would reconnect an open watch forever, even after its client is closed.
    await watcher.cancel();
    await lock.release();
    await campaign.resign();
    await lease.revoke();
    expect(await etcd.get('leased').string()).to.equal(null);
    expect(isLost).to.equal(false);
  });

  it("Python's etcd3: a lock, a lease and a watch", async function () {
    skipWithoutPython(this, 'etcd3', 'python3-etcd3');
    const script = path.join(PROGRAMS, 'scenario.py');
    expectNothingLost(await runThroughKill(deployment, '/usr/bin/python3', ([endpoint = '']) => [script, endpoint]));
  });

  it('Lua with cjson, which writes 14 digits: compare-and-set, and a watch from the next revision', async function () {
    if (spawnSync('lua5.1', ['-l', 'cjson', '-l', 'ssl.https', '-e', '']).status !== 0) {
      console.log('      skipped: lua5.1, lua-cjson and lua-sec must be installed');
      this.skip();
    }
    const script = path.join(PROGRAMS, 'scenario.lua');
    const args = ([endpoint = '']: readonly string[]): string[] => [script, urlOf(deployment, endpoint)];
    expectNothingLost(await runThroughKill(deployment, 'lua5.1', args));
  });

  // Go needs minutes to compile the client program.
  it("Go's clientv3: a session, a mutex, an election and a watch", async function () {
    if (process.env['LOL_GO_CLIENT'] === undefined) {
      console.log('      skipped: LOL_GO_CLIENT is not set (see npm run soak)');
      this.skip();
    }
    const folder = makeDataFolder(undefined, 'go-client');
    try {
      const program = compileGo(path.join(PROGRAMS, 'scenario.go'), folder.path);
      expectNothingLost(await runThroughKill(deployment, program, (endpoints) => [endpoints.join()]));
    } finally {
      folder.remove();
    }
  });
}
