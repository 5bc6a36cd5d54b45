import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { checkSettings, serve, type Server } from '@lolraft/cli/node';
import { Authority, type Certificate } from '@lolraft/raft-testkit/certificates';
import { freePortRange, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { pino } from 'pino';
import { KVS } from '../../src/node-app.js';

describe('client certificates in the HTTP API', () => {
  const authority = new Authority('authority');
  let folder = '';
  let server: Server | undefined;
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-http-tls-'));
  });
  afterEach(async () => {
    await server?.close();
    server = undefined;
    rmSync(folder, { recursive: true });
  });

  function file(name: string, text: string): string {
    writeFileSync(path.join(folder, name), text);
    return path.join(folder, name);
  }

  /** A node with TLS that serves keys. @returns the port of its HTTP server. */
  async function start(more: object): Promise<number> {
    const http = await freePortRange(2);
    const { cert, key } = authority.issue('n1');
    const tls = { tlsCert: file('cert', cert), tlsKey: file('key', key), tlsCa: file('ca', authority.cert) };
    const members = { n1: `wss://127.0.0.1:${http + 1}` };
    const settings = { id: 'n1', members, storage: 'memory', httpListen: String(http), httpApi: true, ...tls, ...more };
    const log = pino({ level: 'silent' });
    server = await serve(KVS, checkSettings(KVS, settings), log, new AbortController().signal);
    const { host } = server;
    await until(() => [...host.groups.values()].every((group) => group.status().role === 'leader'), 'it leads');
    return http;
  }

  async function status(port: number, method: string, own: Certificate): Promise<number | undefined> {
    const url = `https://127.0.0.1:${port}/v1/keys/a`;
    const outgoing = request(url, { method, ca: authority.cert, cert: own.cert, key: own.key, agent: false });
    outgoing.end();
    const [response] = (await once(outgoing, 'response')) as [IncomingMessage];
    response.resume();
    return response.statusCode;
  }

  it('get their rights from the access file', async () => {
    const accessFile = file('access', 'certificate CN:dashboard read\ncertificate CN:orders write\n');
    const port = await start({ httpTls: 'mutual', accessFile });
    expect(await status(port, 'PUT', authority.issueFor('orders'))).to.equal(200);
    expect(await status(port, 'GET', authority.issueFor('dashboard'))).to.equal(200);
    expect(await status(port, 'PUT', authority.issueFor('dashboard'))).to.equal(403);
    expect(await status(port, 'GET', authority.issueFor('somebody'))).to.equal(401);
    // Over HTTP, a node's certificate allows only reads.
    expect(await status(port, 'PUT', authority.issue('n2'))).to.equal(403);
  });

  it('are required if the node requires them of all clients', async () => {
    const port = await start({ tlsRequire: 'everybody' });
    const response = await fetch(`http://127.0.0.1:${port}/v1/keys`);
    expect([response.status, ((await response.json()) as { code: string }).code]).to.deep.equal([
      401,
      'UNAUTHENTICATED',
    ]);
    expect((await fetch(`http://127.0.0.1:${port}/livez`)).status).to.equal(200);
  });
});
