// The rule for ports, on processes of kvs and lock. No port is opened to the network.
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { connect } from 'node:http2';
import { request as requestTls } from 'node:https';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { Authority, type Certificate } from '@lolraft/raft-testkit/certificates';
import { DISGUISED_LOOPBACK, freePort, isListening, ProcessCluster, until } from '@lolraft/tool-process-kit';
import { createToken } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';

type App = 'kvs' | 'lock';

const programOf = (name: string): string =>
  fileURLToPath(new URL(`../../../../apps/${name}/bin/${name}.cjs`, import.meta.url));
const READS = { kvs: '/v1/keys', lock: '/v1/namespaces/default/locks' };

describe('the ports of kvs and lock', () => {
  const authority = new Authority('authority');
  const { token, record } = createToken('ops', 'admin', Infinity);
  let cluster: ProcessCluster;
  afterEach(() => cluster[Symbol.asyncDispose]());

  async function prepare(scheme: 'ws' | 'wss') {
    cluster = await new ProcessCluster({ scheme }).add('n1');
    const { cert, key } = authority.issue('n1');
    const ca = ['--tls-ca', cluster.file('ca.pem', authority.cert)];
    const pair = ['--tls-cert', cluster.file('n1.pem', cert), '--tls-key', cluster.file('n1.key', key)];
    const access = ['--access-file', cluster.file('access', `token ops admin never sha256:${record.hash}`)];
    const node = cluster.node('n1');
    const http = ['--http-listen', `${DISGUISED_LOOPBACK}:${node.httpPort}`];
    return { ...node, ca, pair, tls: [...ca, ...pair], access, http };
  }

  const commandOf = (app: App, flags: readonly string[]) =>
    cluster.serveCommand(programOf(app), 'n1', '--bootstrap', 'auto', ...flags);

  async function start(app: App, ...flags: readonly string[]): Promise<void> {
    await cluster.start('n1', commandOf(app, flags));
    await until(() => cluster.log('n1').includes('"role":"leader"'), 'the node leads');
  }

  /** The message of a start that must be refused as a wrong setting, before it has made its directory. */
  function refusal(app: App, ...flags: readonly string[]): string {
    const [program, ...words] = commandOf(app, flags);
    const { status, stderr } = spawnSync(program, words, { encoding: 'utf8', timeout: 60_000 });
    expect([status, existsSync(cluster.node('n1').dataDir)], stderr).to.deep.equal([2, false]);
    expect(stderr).to.include('--insecure');
    return stderr;
  }

  async function statusOf(
    url: string,
    { body, ...options }: Partial<Certificate> & { headers?: Record<string, string>; body?: string } = {},
  ): Promise<number | undefined> {
    const method = body === undefined ? 'GET' : 'POST';
    const send = url.startsWith('https:') ? requestTls : request;
    const sent = send(url, { ...options, method, ca: authority.cert, servername: '', agent: false }).end(body);
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    await text(response);
    return response.statusCode;
  }

  it('prevent a start if one of them would be open to strangers', async () => {
    const { port, pair, tls, access, http } = await prepare('wss');
    const listen = ['--listen', `${DISGUISED_LOOPBACK}:${port}`];
    const etcd = ['--etcd-listen', `${DISGUISED_LOOPBACK}:0`];
    const ownCertificate = ['--cert-file', pair[1]!, '--key-file', pair[3]!];
    expect(refusal('kvs', ...listen)).to.include("the node's port");
    expect(refusal('kvs', ...listen, ...access, '--check-config')).to.include('plain text');
    expect(refusal('kvs', ...listen, ...pair)).to.include('--access-file or --tls-ca');
    expect(refusal('lock', '--advertise', 'ws://n1.example:7001')).to.include('(n1.example)');
    expect(refusal('kvs', ...tls, ...access, ...http, '--http-api')).to.include('Set --http-tls server');
    expect(refusal('lock', ...http, '--http-members', 'n1=http://127.0.0.1:1')).to.include('the JSON API');
    expect(refusal('lock', '--http-listen', '0', '--http-members', 'n1=http://n1.example')).to.include('the JSON API');
    expect(refusal('kvs', ...etcd)).to.include("etcd's port");
    expect(refusal('kvs', '--etcd-listen', '0', '--etcd-members', 'n1=http://n1.example')).to.include("etcd's port");
    expect(refusal('kvs', ...tls, ...etcd, ...ownCertificate)).to.include('--trusted-ca-file');
  });

  it('demand a certificate if there is no access file, except for probes', async () => {
    const { port, address, httpPort, ca, tls, http } = await prepare('wss');
    const etcd = await freePort();
    const ports = ['--listen', `${DISGUISED_LOOPBACK}:${port}`, '--etcd-listen', `${DISGUISED_LOOPBACK}:${etcd}`];
    await start('kvs', ...tls, ...ports, ...http, '--http-tls', 'server', '--http-api');
    const statuses = (caller?: Certificate): Promise<unknown[]> =>
      Promise.all([
        statusOf(`https://127.0.0.1:${httpPort}${READS.kvs}`, caller),
        statusOf(`https://127.0.0.1:${etcd}/v3/kv/range`, { ...caller, body: '{"key":"YQ=="}' }),
        statusOf(`https://127.0.0.1:${httpPort}/livez`, caller),
        statusOf(`https://127.0.0.1:${etcd}/metrics`, caller),
      ]);
    expect(await statuses()).to.deep.equal([401, 401, 200, 200]);
    expect(await statuses(new Authority('other').issueFor('orders'))).to.deep.equal([401, 401, 200, 200]);
    expect(await statuses(authority.issueFor('orders'))).to.deep.equal([200, 200, 200, 200]);
    const put = (flags: readonly string[]) =>
      spawnSync(process.execPath, [programOf('kvs'), 'put', 'a', '1', '--endpoints', address, ...flags]);
    expect(String(put(ca).stderr)).to.include('needs a certificate');
    expect(put(tls).status).to.equal(0);
  });

  it('let no stranger create the cluster of a waiting node', async () => {
    const { port, address, ca, tls } = await prepare('wss');
    const flags = [...tls, '--listen', `${DISGUISED_LOOPBACK}:${port}`, '--shards', '2', '--bootstrap', 'manual'];
    await cluster.launch('n1', cluster.serveCommand(programOf('kvs'), 'n1', ...flags));
    await until(() => isListening(port), 'the node waits');
    const run = (name: string, ...words: readonly string[]) =>
      spawnSync(process.execPath, [programOf(name), ...words, '--endpoints', address], { encoding: 'utf8' });
    expect(run('raftctl', 'init', ...ca).stderr).to.include('needs a certificate');
    expect(run('raftctl', 'init', ...tls).stdout).to.include('is created');
    await until(() => run('kvs', 'put', 'a', '1', ...tls).status === 0, 'the shards serve');
  });

  it('leave lock only its probes and metrics if tokens would come in plain text', async () => {
    const { httpPort, tls, access, http } = await prepare('wss');
    const headers = { authorization: `Bearer ${token}` };
    await start('lock', ...tls, ...access, ...http);
    const statuses = [READS.lock, '/livez', '/metrics'].map((path) =>
      statusOf(`http://127.0.0.1:${httpPort}${path}`, { headers }),
    );
    expect(await Promise.all(statuses)).to.deep.equal([403, 200, 200]);
    const sessions = `http://127.0.0.1:${httpPort}/v1/namespaces/default/sessions`;
    expect(await statusOf(sessions, { headers, body: '{}' })).to.equal(403);
    expect(cluster.log('n1')).to.include('the JSON API is not served');
  });

  it('keep the access file with insecure, and then accept any name', async () => {
    const { httpPort, access, http } = await prepare('ws');
    await start('lock', ...access, ...http, '--insecure');
    const url = `http://127.0.0.1:${httpPort}${READS.lock}`;
    expect(await statusOf(url)).to.equal(401);
    expect(await statusOf(url, { headers: { authorization: `Bearer ${token}`, host: 'any.example' } })).to.equal(200);
  });

  it("treat the callers of a proxy to etcd's port as remote", async () => {
    await prepare('ws');
    const etcd = await freePort();
    await start('kvs', '--etcd-listen', `127.0.0.1:${etcd}`);
    const range = (headers = {}) =>
      statusOf(`http://127.0.0.1:${etcd}/v3/kv/range`, { body: '{"key":"YQ=="}', headers });
    expect([await range(), await range({ 'x-forwarded-for': '192.0.2.1' })]).to.deep.equal([200, 403]);
    using resources = new DisposableStack();
    const session = resources.adopt(connect(`http://127.0.0.1:${etcd}`), (each) => each.destroy());
    const grpcStatus = async (path: string, message: number[], headers = {}) => {
      const call = session.request({
        ':method': 'POST',
        ':path': path,
        'content-type': 'application/grpc',
        ...headers,
      });
      call.resume().end(Uint8Array.of(0, 0, 0, 0, message.length, ...message));
      const [first] = await once(call, 'response');
      return first['grpc-status'] ?? (await once(call, 'trailers'))[0]['grpc-status'];
    };
    const [proxied, key] = [{ 'x-forwarded-proto': 'https' }, [10, 1, 97]];
    expect(await grpcStatus('/etcdserverpb.KV/Range', key)).to.equal('0');
    expect(await grpcStatus('/etcdserverpb.KV/Range', key, proxied)).to.equal('7');
    expect(await grpcStatus('/etcdserverpb.Watch/Watch', [10, 3, ...key], proxied)).to.equal('7');
    expect(await grpcStatus('/grpc.health.v1.Health/Check', [], proxied)).to.equal('0');
  });

  it("name their flags to the caller of a proxy to the node's port", async () => {
    const { address } = await prepare('ws');
    await start('kvs');
    const headers = { connection: 'upgrade', upgrade: 'websocket', via: '1.1 proxy' };
    const [response] = await once(request(`${address.replace('ws', 'http')}/lol`, { headers }).end(), 'response');
    expect(await text(response)).to.match(/a proxy has set via.*--tls-cert.*--insecure/);
  });

  it('admit a proxy with a certificate to a JSON API on loopback', async () => {
    const { httpPort, tls } = await prepare('wss');
    await start('lock', ...tls, '--http-listen', `127.0.0.1:${httpPort}`, '--http-tls', 'server');
    const url = `https://127.0.0.1:${httpPort}${READS.lock}`;
    const headers = { 'x-forwarded-for': '192.0.2.1' };
    expect(await statusOf(url, { headers })).to.equal(403);
    expect(await statusOf(url, { headers, ...authority.issue('proxy') })).to.equal(200);
  });

  for (const [app, flags] of [
    ['kvs', ['--http-api']],
    ['lock', []],
  ] as const) {
    it(`treat the callers of a proxy to the JSON API of ${app} as remote`, async () => {
      const { httpPort } = await prepare('ws');
      const local = ['--http-listen', `127.0.0.1:${httpPort}`, ...flags];
      const at = (path: string) => `http://127.0.0.1:${httpPort}${path}`;
      const proxied = (path: string) => statusOf(at(path), { headers: { 'x-forwarded-for': '192.0.2.1' } });
      await start(app, ...local);
      expect([await statusOf(at(READS[app])), await proxied(READS[app]), await proxied('/livez')]).to.deep.equal([
        200, 403, 200,
      ]);
      await cluster.terminate('n1');
      await start(app, ...local, '--insecure');
      await until(async () => (await proxied(READS[app])) === 200, 'the API serves the proxy');
    });

    it(`let the open JSON API of ${app} be read only at the node's own names`, async () => {
      const { httpPort, http } = await prepare('ws');
      const names = ['--http-names', 'Service.example', '--http-members', 'n1=http://n1.example:1'];
      await start(app, ...http, ...flags, ...names, '--insecure');
      const at = (host: string, path = READS[app]) =>
        statusOf(`http://127.0.0.1:${httpPort}${path}`, { headers: { host } });
      for (const host of ['127.0.0.1:1', 'localhost', 'service.example:80', 'n1.example'])
        expect(await at(host), host).to.equal(200);
      expect([await at('page.example'), await at('page.example', '/livez')]).to.deep.equal([403, 200]);
    });
  }
});
