import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { probeHealth } from '@lolraft/node/internal';
import { freePort, ProcessCluster, type ServerProcess, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { PROGRAM } from '../support/program.js';

const COMMAND = fileURLToPath(new URL('../../../bin/kvs.mjs', import.meta.url));

describe('a process of kvs serve, for operators', () => {
  let cluster: ProcessCluster;
  let node: ServerProcess | undefined;
  beforeEach(async () => {
    cluster = await new ProcessCluster().add('n1');
  });
  afterEach(() => cluster[Symbol.asyncDispose]());

  const start = async (scheme: string, http: number | string, more: readonly string[]): Promise<void> => {
    const { port, dataDir } = cluster.node('n1');
    const own = ['--id', 'n1', '--members', `n1=${scheme}://127.0.0.1:${port}`, '--data-dir', dataDir];
    const flags = [...own, '--http-listen', String(http), ...more];
    node = await cluster.launch('n1', [process.execPath, PROGRAM, 'serve', ...flags]);
  };
  const log = (): string => cluster.log('n1');
  const isReady = (url: string, tls = {}): Promise<boolean> =>
    probeHealth({ url, endpoint: 'readyz', timeout: 5_000, tls }).then(
      ({ isPassed }) => isPassed,
      () => false,
    );

  it('serves health and metrics, keeps serving while it drains, and exits with 0', async () => {
    const http = await freePort();
    const url = `http://127.0.0.1:${http}`;
    await start('ws', http, ['--drain-delay', '600000', '--log-level', 'warn']);
    await until(() => isReady(url), 'it is ready');
    expect(await (await fetch(`${url}/metrics`)).text())
      .to.match(/^lol_raft_has_leader\{group="main"\} 1$/m)
      .and.to.match(/^process_start_time_seconds /m);
    expect(log()).to.equal('');
    node?.kill('SIGUSR2');
    await until(() => log().includes('"logLevel":"debug"'), 'the level changes');
    node?.kill('SIGTERM');
    await until(async () => !(await isReady(url)), 'it is not ready any more');
    const { report } = await probeHealth({ url, endpoint: 'readyz', timeout: 5_000 });
    expect(report).to.contain('[-]shutdown failed').and.contain('[+]group/main/leader ok');
    expect((await fetch(`${url}/livez`)).status).to.equal(200);
    // The shutdown delay is ten minutes, and the second signal ends it early.
    node?.kill('SIGTERM');
    expect(await node?.exited).to.deep.equal({ code: 4, signal: null });
    expect(log()).to.contain('"msg":"ended at once"');
  });

  it('over TLS serves only clients with a certificate, such as kvs health', async () => {
    const authority = new Authority('ours');
    const own = authority.issue('n1');
    const [cert, key] = [cluster.file('cert', own.cert), cluster.file('key', own.key)];
    const ca = cluster.file('ca', authority.cert);
    const http = await freePort();
    const url = `https://127.0.0.1:${http}`;
    await start('wss', http, ['--http-tls', 'mutual', '--tls-cert', cert, '--tls-key', key, '--tls-ca', ca]);
    const tls = { ...own, ca: authority.cert };
    await until(() => isReady(url, tls), 'it is ready');
    expect(await isReady(url, { ca: authority.cert })).to.equal(false);
    const env = { ...process.env, KVS_HTTP_LISTEN: String(http), KVS_HTTP_TLS: 'mutual', KVS_TLS_CA: ca };
    const health = (more: object): number | null =>
      spawnSync(process.execPath, [COMMAND, 'health'], { env: { ...env, ...more }, stdio: 'ignore' }).status;
    expect(health({ KVS_TLS_CERT: cert, KVS_TLS_KEY: key })).to.equal(0);
    expect(health({})).to.equal(1);
    expect((await cluster.terminate('n1'))?.code).to.equal(0);
    expect(log()).to.contain('"signal":"SIGTERM","msg":"closing"');
  });

  it('exits with 1 if an address is unavailable, so that its supervisor restarts it', async () => {
    const other = createServer().listen(0, '127.0.0.1');
    await once(other, 'listening');
    const { port } = other.address() as AddressInfo;
    try {
      // 192.0.2.1 is reserved for documentation, so no machine has that address.
      for (const listen of [`127.0.0.1:${port}`, '192.0.2.1:9464']) {
        await start('ws', listen, []);
        expect(await node?.exited, listen).to.deep.equal({ code: 1, signal: null });
        expect(log()).to.include(`cannot listen on ${listen}`);
      }
      const later = path.join(cluster.folder, 'later.pem');
      await start('wss', await freePort(), ['--tls-cert', later, '--tls-key', later]);
      expect(await node?.exited).to.deep.equal({ code: 1, signal: null });
      expect(log()).to.include(`there is no ${later}`);
    } finally {
      other.close();
    }
  });

  it('survives SIGHUP without certificates to reload', async () => {
    const http = await freePort();
    const url = `http://127.0.0.1:${http}`;
    await start('ws', http, []);
    await until(() => isReady(url), 'it is ready');
    node?.kill('SIGHUP');
    await until(() => log().includes('SIGHUP'), 'it says so');
    expect(await isReady(url)).to.equal(true);
    node?.kill('SIGTERM');
    expect(await node?.exited).to.deep.equal({ code: 0, signal: null });
  });

  it('is alive but not ready while it looks for its cluster, and exits with 0 then too', async () => {
    const http = await freePort();
    const nowhere = [`ws://127.0.0.1:${await freePort()}`];
    await cluster.launch('n1', cluster.joinCommand(PROGRAM, 'n1', nowhere, '--http-listen', String(http)));
    const url = `http://127.0.0.1:${http}`;
    await until(
      () =>
        fetch(`${url}/livez`).then(
          ({ ok }) => ok,
          () => false,
        ),
      'it is alive',
    );
    const { isPassed, report } = await probeHealth({ url, endpoint: 'readyz', timeout: 5_000 });
    expect(isPassed).to.equal(false);
    expect(report).to.contain('[-]started failed: the node has not started yet');
    expect((await fetch(`${url}/v1/keys/any`)).status, 'a route that may still come').to.equal(503);
    expect((await cluster.terminate('n1'))?.code).to.equal(0);
  });
});
