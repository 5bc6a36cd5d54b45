import { createPrivateKey, X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { run } from '../src/index.js';
import { testTerminal } from './support/cluster.js';

describe('raftctl cert', () => {
  let folder = '';
  const read = (name: string): string => readFileSync(path.join(folder, name), 'utf8');
  const certificate = (name: string): X509Certificate => new X509Certificate(read(`${name}.pem`));

  /** Returns what the command wrote to standard error. */
  async function cert(line: string, code = 0): Promise<string> {
    const terminal = testTerminal();
    const connect = (): never => expect.fail('it needs no cluster');
    const result = await run(['cert', ...line.split(' '), '--dir', folder], { terminal, connect });
    expect(result, terminal.err.join('\n')).to.equal(code);
    return terminal.err.join('\n');
  }

  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-cert-'));
    await cert('create-ca');
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  it('signs nodes and clients, with keys that only their owner can read', async () => {
    const before = new Date().setMilliseconds(0);
    await cert('create-node n1 --host 10.0.0.1 ::1 --host n1.example --valid-for 30s');
    await cert('create-client orders');
    for (const name of ['ca', 'n1', 'orders']) {
      expect(certificate(name).checkIssued(certificate('ca'))).to.equal(true);
      expect(certificate(name).verify(certificate('ca').publicKey)).to.equal(true);
      expect(certificate(name).checkPrivateKey(createPrivateKey(read(`${name}.key`)))).to.equal(true);
      expect(certificate(name).ca).to.equal(name === 'ca');
      // Windows has no permission bits.
      if (process.platform !== 'win32') expect(statSync(path.join(folder, `${name}.key`)).mode & 0o777).to.equal(0o600);
    }
    const { subjectAltName, validFrom, validTo } = certificate('n1');
    expect(subjectAltName).to.equal(
      'URI:lol://node/n1, IP Address:10.0.0.1, IP Address:0:0:0:0:0:0:0:1, DNS:n1.example',
    );
    expect(Date.parse(validFrom)).to.be.within(before, Date.now());
    expect(Date.parse(validTo) - Date.parse(validFrom)).to.equal(30_000);
    expect(certificate('orders').subject).to.equal('CN=orders');
  });

  it('renews a node with a new key and the same hosts', async () => {
    await cert('create-node n1 --host ::1 localhost');
    const [key, { subjectAltName }] = [read('n1.key'), certificate('n1')];
    await cert('create-node n1');
    expect(read('n1.key')).not.to.equal(key);
    expect(certificate('n1').subjectAltName).to.equal(subjectAltName);
  });

  function save(name: string, files: { readonly cert: string; readonly key: string }): void {
    writeFileSync(path.join(folder, `${name}.pem`), files.cert);
    writeFileSync(path.join(folder, `${name}.key`), files.key);
  }

  it("keeps a node's name of another pattern", async () => {
    save('n1', new Authority('other').issueFor('n1', 1, ['lol://prod/node/n1']));
    await cert('create-node n1');
    expect(certificate('n1').subjectAltName).to.include('URI:lol://prod/node/n1');
  });

  it('signs with an intermediate authority, and adds it to the certificate', async () => {
    const intermediate = new Authority('team', 1, new Authority('root'));
    save('ca', intermediate);
    await cert('create-node n1 --host localhost');
    expect(certificate('n1').subject).to.equal('CN=n1');
    expect(read('n1.pem')).to.include(intermediate.cert);
  });

  it('writes no certificate that a node would refuse', async () => {
    const commands = ['create-node n1 --host localhost', 'create-client orders'];
    for (const line of commands) await cert(line);
    const files = (): string[] => ['n1.pem', 'n1.key', 'orders.pem', 'orders.key'].map(read);
    const before = files();
    const expired = new Authority('root', -1);
    const intermediate = new Authority('team', 1, expired);
    save('ca', { cert: intermediate.cert + expired.cert, key: intermediate.key });
    for (const line of commands) expect(await cert(line, 2)).to.match(/would refuse.*expired/i);
    expect(files()).to.deep.equal(before);
  });

  it('signs with the authority of another program, among several, and warns if that ends first', async () => {
    const other = new Authority('other');
    writeFileSync(path.join(folder, 'ca.pem'), read('ca.pem') + other.cert);
    writeFileSync(path.join(folder, 'ca.key'), other.key);
    expect(await cert('create-client orders')).to.include('the authority is valid only until');
    expect(certificate('orders').checkIssued(new X509Certificate(other.cert))).to.equal(true);
  });

  it('refuses wrong input, and overwrites no file of another kind', async () => {
    await cert('create-node n1 --host localhost');
    const before = ['ca.key', 'n1.key'].map(read);
    for (const [line, message] of Object.entries({
      'create-ca': 'never overwritten',
      'create-client ca': 'not the certificate of a client',
      'create-node ca --host a': 'not the certificate of a node',
      'create-client n1': 'not the certificate of a client',
      'create-client ../a': 'the name of a client',
      'create-node n2': '--host must give',
      'create-node n2 --host a:7001': 'without scheme or port',
      'create-node n1 --valid-for 90': 'it needs a unit',
    }))
      expect(await cert(line, 2)).to.include(message);
    expect(['ca.key', 'n1.key'].map(read)).to.deep.equal(before);
  });
});
