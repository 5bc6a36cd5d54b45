import { Authority, type Certificate } from '@lolraft/raft-testkit/certificates';
import { makeDataFolder } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { etcdctl, skipWithout, type CtlResult, serveEtcd, serveKvs, type Served } from '../support/servers.js';

/** The name in the certificate, and the command. Both servers get the steps in this order. */
const STEPS: readonly (readonly [name: string, ...args: string[]])[] = [
  ['root', 'put', 'a', 'of before'],
  ['nobody', 'get', 'a'],
  ['root', 'user', 'add', 'root:rootpw'],
  ['root', 'user', 'add', 'alice', '--no-password'],
  ['root', 'role', 'add', 'some'],
  ['root', 'role', 'grant-permission', 'some', 'read', 'a'],
  ['root', 'role', 'grant-permission', 'some', 'readwrite', 'b'],
  ['root', 'user', 'grant-role', 'alice', 'some'],
  ['root', 'auth', 'enable'],
  ['alice', 'get', 'a'],
  ['alice', 'put', 'a', '1'],
  ['alice', 'put', 'b', '1'],
  ['alice', 'get', 'a', 'c'],
  ['alice', 'user', 'get', 'alice'],
  ['alice', 'user', 'list'],
  ['alice', '--user', 'root:rootpw', 'put', 'a', '2'],
  ['alice', '--user', 'root:wrong', 'get', 'a'],
  ['alice', '--user', 'alice:pw', 'get', 'a'],
  ['nobody', 'get', 'a'],
  ['nobody', 'watch', 'a'],
  ['alice', 'watch', 'c'],
  ['', 'get', 'a'],
  ['root', 'get', 'a'],
  ['root', 'user', 'list'],
  ['root', 'user', 'delete', 'alice'],
  ['alice', 'get', 'a'],
  ['root', 'auth', 'disable'],
  ['nobody', 'get', 'a'],
];

describe("etcd's users with certificates", () => {
  describe("at a port with the node's certificate", () => testUsers(false));
  describe("at a port with its own certificate, by etcd's flags", () => testUsers(true));
});

function testUsers(hasOwnCertificate: boolean): void {
  const authority = new Authority('ours');
  const folder = makeDataFolder(undefined, 'etcd-certified');
  const file = (name: string, content: string): string => {
    const full = path.join(folder.path, name);
    writeFileSync(full, content, { mode: 0o600 });
    return full;
  };
  const ca = file('ca.pem', authority.cert);
  const filesOf = (name: string, { cert, key }: Certificate): readonly [string, string] => [
    file(`${name}.pem`, cert),
    file(`${name}.key`, key),
  ];
  const people = new Map(['root', 'alice', 'nobody', ''].map((name) => [name, authority.issueFor(name)]));
  const shown = new Map(
    Array.from(people, ([name, certificate]) => {
      const [cert, key] = filesOf(`user-${name}`, certificate);
      return [name, ['--cacert', ca, '--cert', cert, '--key', key]];
    }),
  );
  const as = (served: Pick<Served, 'endpoints'>, name: string, args: readonly string[]): Promise<CtlResult> =>
    etcdctl(
      served.endpoints.map((endpoint) => `https://${endpoint}`),
      [...(shown.get(name) ?? []), ...args],
    );
  let kvs: Served;
  let etcd: Served;

  before(async function () {
    skipWithout(this, 'etcdctl', 'etcd');
    const [cert, key] = filesOf('n0', authority.issue('n0'));
    const ready = (endpoint: string): Promise<CtlResult> => as({ endpoints: [endpoint] }, 'root', ['get', 'x']);
    const ours = ['--tls-cert', cert, '--tls-key', key, '--tls-ca', ca, '--tls-require', 'everybody'];
    const theirs = ['--cert-file', cert, '--key-file', key, '--trusted-ca-file', ca, '--client-cert-auth'];
    [kvs, etcd] = await Promise.all([
      hasOwnCertificate ? serveKvs(1, theirs, { ready }) : serveKvs(1, ours, { scheme: 'wss', ready }),
      serveEtcd(theirs, { scheme: 'https', ready }),
    ]);
  });
  after(async () => {
    await Promise.all([kvs?.[Symbol.asyncDispose](), etcd?.[Symbol.asyncDispose]()]);
    folder.remove();
  });

  it('are named by their certificates, unless a token overrides that', async () => {
    for (const [name, ...args] of STEPS) {
      const [ours, theirs] = await Promise.all([as(kvs, name, args), as(etcd, name, args)]);
      expect(ours, `${name}: ${args.join(' ')}`).to.deep.equal(theirs);
    }
  });

  it('need a token at the gateway', async () => {
    const send = async (
      { endpoints: [endpoint = ''] }: Served,
      name: string,
    ): Promise<[number | undefined, unknown]> => {
      const { cert, key } = people.get(name) ?? { cert: '', key: '' };
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        // By this header, etcd notices that a call comes from its gateway.
        const headers = { accept: '*/*' };
        const options = { method: 'POST', ca: authority.cert, cert, key, headers, agent: false };
        const outgoing = request(`https://${endpoint}/v3/kv/range`, options, resolve);
        outgoing.once('error', reject);
        outgoing.end('{"key":"YQ=="}');
      });
      return [response.statusCode, (JSON.parse(await text(response)) as { readonly message?: unknown }).message];
    };
    for (const served of [kvs, etcd])
      expect(await as(served, 'root', ['auth', 'enable'])).to.include({ code: 0, error: '' });
    const refused = [400, 'etcdserver: user name is empty'];
    for (const served of [kvs, etcd]) expect(await send(served, '')).to.deep.equal(refused);
    // At the gateway, etcd does not even respond to a client whose certificate has a name.
    expect(await send(kvs, 'root')).to.deep.equal(refused);
  });
}
