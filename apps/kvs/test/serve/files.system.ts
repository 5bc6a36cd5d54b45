import { type ChildProcess, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, unlinkSync, writeFileSync } from 'node:fs';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { readTokenFile } from '@lolraft/cli';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { freePorts, isListening, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { PROGRAM } from '../support/program.js';

const EXAMPLES = fileURLToPath(new URL('../../../../../docs/files', import.meta.url));

interface Ended {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** The example files of docs/files, with the certificate of a node beside them. */
describe('the files of a node', function () {
  // Each test is several processes, one after the other.
  this.timeout(300_000);
  let folder = '';
  let running: ChildProcess | undefined;
  const authority = new Authority('lol');
  const file = (name: string): string => path.join(folder, name);

  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'kvs-files-'));
    cpSync(EXAMPLES, folder, { recursive: true });
    const { cert, key } = authority.issue('n1');
    writeFileSync(file('n1.pem'), cert);
    writeFileSync(file('n1.key'), key);
    appendFileSync(file('ca.pem'), authority.cert);
  });
  afterEach(async () => {
    if (running?.exitCode === null) {
      running.kill('SIGKILL');
      await once(running, 'exit');
    }
    running = undefined;
    rmSync(folder, { recursive: true, force: true });
  });

  const start = (args: readonly string[], env: Readonly<Record<string, string>>): ChildProcess =>
    spawn(process.execPath, [PROGRAM, ...args], { cwd: folder, env: { ...process.env, ...env } });
  async function kvs(args: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<Ended> {
    const child = start(args, env);
    let [out, err] = ['', ''];
    child.stdout?.on('data', (piece: Buffer) => (out += piece.toString()));
    child.stderr?.on('data', (piece: Buffer) => (err += piece.toString()));
    await once(child, 'close');
    return { code: child.exitCode, out, err };
  }
  const check = (config: string, env?: Readonly<Record<string, string>>): Promise<Ended> =>
    kvs(['serve', '--check-config', '--config', config], env);

  it('are checked, and what the check prints is a configuration too', async () => {
    const { code, out, err } = await check('node.jsonc');
    expect([code, err]).to.deep.equal([0, '']);
    expect(JSON.parse(out)).to.include({ id: 'n1', httpListen: '9464', forward: true, accessFile: 'access' });
    writeFileSync(file('printed.json'), out);
    expect(await check('printed.json')).to.deep.equal({ code: 0, out, err: '' });

    const joining = ['--id', 'n4', '--listen', '127.0.0.1:7004', '--join', 'ws://127.0.0.1:7001'];
    const joins = await kvs(['serve', '--check-config', ...joining]);
    writeFileSync(file('joins.json'), joins.out);
    expect(await check('joins.json')).to.deep.equal(joins);
  });

  it('are read the same in the form that Windows saves', async () => {
    const { out } = await check('node.jsonc');
    for (const name of ['access', 'ca.pem', 'n1.pem', 'n1.key']) {
      const text = readFileSync(file(name), 'utf8');
      writeFileSync(file(name), `\uFEFF${text.replaceAll('\n', ' \r\n')}`);
    }
    const config = readFileSync(file('node.jsonc'), 'utf8');
    writeFileSync(file('node.jsonc'), Buffer.from(`\uFEFF${config.replaceAll('\n', '\r\n')}`, 'utf16le'));
    expect(await check('node.jsonc')).to.deep.equal({ code: 0, out, err: '' });
  });

  it('that are missing or broken fail the check, by the name of the setting', async () => {
    const broken: readonly (readonly [string, string | undefined, RegExp])[] = [
      ['access', 'token ops admin', /line 1 of the access file/],
      ['access', undefined, /accessFile cannot be read/],
      ['n1.pem', undefined, /tlsCert cannot be read/],
      ['n1.key', authority.issue('n1').key, /tlsCert with tlsKey cannot be used/],
      [
        'node.jsonc',
        '{ "id": "n1", "clusterName": "grün", "members": "n1=ws://127.0.0.1:1" }',
        /clusterName .* not UTF-8/,
      ],
      ['ca.pem', 'ca', /tlsCa cannot be used: .* not a PEM file/],
    ];
    for (const [name, content, message] of broken) {
      const before = readFileSync(file(name));
      if (content === undefined) unlinkSync(file(name));
      else writeFileSync(file(name), content, 'latin1');
      const { code, out, err } = await check('node.jsonc');
      expect([code, out], name).to.deep.equal([2, '']);
      expect(err).to.match(message);
      writeFileSync(file(name), before);
    }
  });

  it('are not changed by variables that are meant for clients, or empty; a node has its own', async () => {
    writeFileSync(file('client.pem'), authority.cert);
    const tlsCaOf = async (env: Readonly<Record<string, string>>): Promise<unknown> =>
      (JSON.parse((await check('node.jsonc', env)).out) as { tlsCa?: unknown }).tlsCa;
    expect(await tlsCaOf({ KVS_TLS_CA: 'client.pem' })).to.equal('ca.pem');
    expect(await tlsCaOf({ KVS_TLS_CA: '', KVS_ID: '', KVS_ACCESS_FILE: '' })).to.equal('ca.pem');
    expect(await tlsCaOf({ KVS_TLS_CA: 'client.pem', KVS_ID: 'n1' })).to.equal('client.pem');
    const config = readFileSync(file('node.jsonc'), 'utf8');
    writeFileSync(file('node.jsonc'), config.replace(/^.*"tlsCa".*$/m, ''));
    expect(await tlsCaOf({ KVS_TLS_CA: 'client.pem' })).to.equal('client.pem');
  });

  it('give kvs health its endpoint, and admit a caller with the token from a file', async () => {
    const token = readTokenFile(file('dashboard.token')) ?? '';
    const hash = createHash('sha256').update(token).digest('hex');
    const access = readFileSync(file('access'), 'utf8');
    writeFileSync(file('access'), access.replace(/^(token dashboard .*sha256:).*$/m, `$1${hash}`));
    const [port = 0, http = 0] = await freePorts(2);
    const address = `wss://127.0.0.1:${port}`;
    const config = readFileSync(file('node.jsonc'), 'utf8')
      .replace(/"members": \{[^}]*\}/, `"members": { "n1": "${address}" }`)
      .replace('9464', String(http));
    writeFileSync(file('node.jsonc'), config);
    running = start(['serve', '--config', 'node.jsonc'], {});
    let log = '';
    for (const stream of [running.stdout, running.stderr]) stream?.on('data', (chunk) => (log += String(chunk)));
    const health = (): Promise<Ended> => kvs(['health', '--config', 'node.jsonc']);
    await until(() => isListening(http), 'the node listens');
    let response = await health();
    for (const end = Date.now() + 40_000; response.code !== 0 && Date.now() < end; ) response = await health();
    expect(response.out).to.include('[+]files ok').and.to.include('readyz check passed');
    const call = ['get', 'greeting', '--endpoints', address, '--tls-ca', 'ca.pem'];
    expect((await kvs([...call, '--token-file', 'dashboard.token'])).code).to.equal(3);
    expect((await kvs(call)).err).to.include('no token');
    await until(() => log.includes('no token'), 'the node logs the caller without a token');
    expect(log, 'a reader causes no refusal').not.to.include('needs the role');
  });
});
