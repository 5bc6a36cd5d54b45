import { Authority, type Certificate } from '@lolraft/raft-testkit/certificates';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { spawnSync } from 'node:child_process';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { text } from 'node:stream/consumers';
import { PROGRAM } from '../../support/program.js';
import { Served } from '../support/servers.js';

describe("the certificate of etcd's port", () => {
  const [nodes, etcd] = [new Authority('nodes', 100), new Authority('etcd authority', 100)];
  let kvs: Served;

  beforeEach(async () => {
    kvs = await new Served('wss').add('n0');
  });
  afterEach(() => kvs[Symbol.asyncDispose]());

  const nodeFlags = ({ cert, key } = nodes.issue('n0', 100), ca = nodes.cert): string[] => [
    ...['--tls-cert', kvs.file('node.pem', cert), '--tls-key', kvs.file('node.key', key)],
    ...['--tls-ca', kvs.file('node-ca.pem', ca)],
  ];
  const portFlags = ({ cert, key } = etcd.issueFor('etcd', 100)): string[] => [
    ...['--cert-file', kvs.file('port.pem', cert), '--key-file', kvs.file('port.key', key)],
  ];
  const caFlags = (): string[] => ['--trusted-ca-file', kvs.file('port-ca.pem', etcd.cert)];
  const commandOf = (id: string, flags: readonly string[]) =>
    kvs.serveCommand(PROGRAM, id, '--etcd-listen', `127.0.0.1:${kvs.node(id).httpPort}`, ...flags);
  const start = (...flags: readonly string[]): Promise<void> => kvs.start('n0', commandOf('n0', flags));

  /** The HTTP status of a read, or `refused` if TLS fails. */
  async function read(client?: Certificate, server = etcd): Promise<number | string | undefined> {
    const options = { method: 'POST', ca: server.cert, cert: client?.cert, key: client?.key, agent: false };
    const response = await new Promise<IncomingMessage | undefined>((resolve) => {
      request(`https://${kvs.endpoints.join()}/v3/kv/range`, options, resolve)
        .once('error', () => resolve(undefined))
        .end('{"key":"YQ=="}');
    });
    if (response !== undefined) await text(response);
    return response === undefined ? 'refused' : response.statusCode;
  }

  it("replaces the node's, is reloaded, and is reported before it expires", async () => {
    await start(...nodeFlags(), ...portFlags());
    expect([await read(), await read(undefined, nodes)]).to.deep.equal([200, 'refused']);

    kvs.file('port.key', 'no key');
    await until(() => kvs.log('n0').includes('the node keeps the previous ones'), 'the reload fails');
    expect(kvs.log('n0')).to.include('keyFile');
    expect(await read()).to.equal(200);

    const next = new Authority('next');
    portFlags(next.issueFor('etcd', 1));
    await until(async () => (await read(undefined, next)) === 200, 'the new certificate is served');
    await until(() => kvs.log('n0').includes('the certificate of certFile expires at'), 'its expiry is reported');
  });

  it('admits only clients of --trusted-ca-file, whose names count only with --client-cert-auth', async () => {
    const flags = [...nodeFlags(), ...portFlags(), ...caFlags()];
    const access = ['--access-file', kvs.file('access', 'certificate CN:app read\n')];
    // The last has the name of a node, which only the nodes' authority can give.
    const clients = [undefined, nodes.issueFor('app'), etcd.issueFor('app'), etcd.issueFor('other'), etcd.issue('n0')];
    const reads = (): Promise<unknown[]> => Promise.all(clients.map((client) => read(client)));
    await start(...flags, ...access);
    expect(await reads()).to.deep.equal(['refused', 'refused', 401, 401, 401]);
    await kvs.kill('n0');
    await start(...flags, ...access, '--client-cert-auth');
    expect(await reads()).to.deep.equal(['refused', 'refused', 200, 401, 401]);
  });

  it("is not taken from etcd's variables, which cause a warning", () => {
    const [program, ...args] = commandOf('n0', [...nodeFlags(), '--check-config']);
    const variables = { ETCD_CERT_FILE: 'a.pem', ETCD_SNAPSHOT_COUNT: '5', ETCD_SERVICE_HOST: '10.0.0.1' };
    const { status, stderr } = spawnSync(program, args, { encoding: 'utf8', env: { ...process.env, ...variables } });
    expect(status).to.equal(0);
    expect(stderr).to.include('kvs ignores ETCD_CERT_FILE, ETCD_SNAPSHOT_COUNT: pass these settings as flags');
  });

  it('is refused with settings that would protect less than they say', () => {
    const check = (...flags: readonly string[]): string => {
      const [program, ...args] = commandOf('n0', [...nodeFlags(), ...flags, '--check-config']);
      const { status, stderr } = spawnSync(program, args, { encoding: 'utf8' });
      return `${status} ${stderr}`;
    };
    expect(check(...portFlags().slice(0, 2))).to.match(/^2 .*certFile and keyFile go together/);
    expect(check(...caFlags())).to.match(/^2 .*trustedCaFile needs certFile/);
    expect(check(...portFlags(), '--client-cert-auth')).to.match(/^2 .*clientCertAuth needs trustedCaFile/);
    expect(check(...portFlags(), '--tls-require', 'everybody')).to.match(/^2 .*needs trustedCaFile/);
    expect(check(...portFlags(), '--etcd-listen', 'http://127.0.0.1:2379')).to.match(/^2 .*with certFile it is https:/);
    expect(check(...portFlags({ ...etcd.issueFor('a'), key: etcd.key }))).to.match(/^2 .*certFile with keyFile cannot/);
  });

  it('names the remedies if it is given as that of the nodes', async () => {
    await kvs.add('n1');
    const flags = nodeFlags(etcd.issueFor('etcd'), etcd.cert);
    await kvs.startAll(({ id }) => commandOf(id, flags));
    const logs = (): string => kvs.log('n0') + kvs.log('n1');
    await until(() => /dialling n\d failed: .*is for CN:etcd.*--tls-node-name/.test(logs()), 'the dial names a remedy');
    expect(logs()).to.match(/tlsCert is not for URI:lol:\/\/node\/n0.*--cert-file/);
  });
});
