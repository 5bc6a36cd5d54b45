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
