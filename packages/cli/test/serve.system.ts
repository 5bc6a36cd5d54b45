import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { get, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { jsonHttpResponse } from '@lolraft/node';
import { RaftClient } from '@lolraft/raft-client';
import { readMetrics } from '@lolraft/raft-metrics/client';
import { until } from '@lolraft/tool-process-kit';
import { createToken, formatToken } from '@lolraft/transport-kit';
import {
  InvalidArgumentError,
  type MemberChange,
  nodeId,
  PermissionDeniedError,
  RaftHost,
  UnauthenticatedError,
} from '@lolraft/raft-core';
import { clusterIdOf } from '@lolraft/raft-core/internal';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { RocksStorage } from '@lolraft/storage-rocksdb';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { pino } from 'pino';
import type { NodeApp } from '../src/serve/index.js';
import { environmentName } from '../src/settings/settings.js';
import { settingsOf } from '../src/settings/setting-list.js';
import { findFreePorts } from '../src/local/ports.js';
import { checkSettings, serve, type Server } from '../src/node.js';
import { PotApp } from './support/pot-app.js';
import { PLAIN } from './support/plain-app.js';

/** An app with an HTTP route that checks access and returns the app's own setting. */
const paged: NodeApp<{ readonly colour: string }> = {
  ...PLAIN,
  compose: async (settings) => ({
    ...(await PLAIN.compose(settings)),
    attach: (host, http) => {
      http?.mount([
        {
          method: 'GET',
          path: '/colour',
          handle: (request) => {
            try {
              http.authorize('write', request);
            } catch (error) {
              if (error instanceof UnauthenticatedError) return jsonHttpResponse(error.code, 401);
              if (error instanceof PermissionDeniedError) return jsonHttpResponse(error.code, 403);
              throw error;
            }
            return jsonHttpResponse({ colour: settings.colour, node: host.id });
          },
        },
      ]);
      return () => undefined;
    },
  }),
};

describe('a node of an app', () => {
  let folder = '';
  let server: Server | undefined;
  let lines: string[] = [];
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-serve-'));
    lines = [];
  });
  afterEach(async () => {
    await server?.close();
    server = undefined;
    rmSync(folder, { recursive: true });
  });

  const log = pino({}, { write: (line: string) => void lines.push(line) });
  const urlOf = (): string =>
    lines.map((line) => (JSON.parse(line) as { url?: string }).url).find((url) => url !== undefined) ?? '';
  const start = async (overrides: Readonly<Record<string, unknown>>, app = paged): Promise<Server> => {
    const base = {
      id: 'n1',
      members: 'n1=ws://127.0.0.1:7001',
      listen: '127.0.0.1:0',
      storage: 'memory',
      httpListen: '0',
    };
    server = await serve(app, checkSettings(app, { ...base, ...overrides }), log, new AbortController().signal);
    return server;
  };

  it('has the common settings and its own, under its own names', () => {
    expect(settingsOf(PLAIN).map(({ key }) => key)).to.include.members(['id', 'dataDir', 'colour']);
    expect(environmentName('PLAIN', { flag: '--colour <name>' })).to.equal('PLAIN_COLOUR');
    const overrides = { id: 'n1', members: 'n1=ws://127.0.0.1:7001' };
    expect(checkSettings(PLAIN, overrides)).to.include({ colour: 'blue', clusterName: 'plain' });
    expect(() => checkSettings(PLAIN, { ...overrides, size: 1 })).to.throw(/plain serve --help/);
  });

  it('serves calls, health, metrics, and the routes of the app', async () => {
    const { host } = await start({ colour: 'red' });
    while (host.status()[0]?.role !== 'leader') await sleep(5);
    const { value } = await host.group('main').write(Buffer.from('echo'));
    expect(Buffer.from(value).toString()).to.equal('echo');
    const url = urlOf();
    expect(await (await fetch(`${url}/colour`)).json()).to.deep.equal({ colour: 'red', node: 'n1' });
    expect((await fetch(`${url}/livez`)).status).to.equal(200);
    expect(await (await fetch(`${url}/metrics`)).text()).to.include('raft_');
  });

  it('refuses a request to a foreign name, unless it has an access policy', async () => {
    const fetchStatus = async (headers: OutgoingHttpHeaders, page = '/colour'): Promise<number | undefined> => {
      const [response] = (await once(get(urlOf() + page, { headers, agent: false }), 'response')) as [IncomingMessage];
      return response.resume().statusCode;
    };
    const host = 'page.example:8080';
    const origin = `http://${host}`;
    const open = await start({});
    expect([
      await fetchStatus({ host, origin }),
      await fetchStatus({ host, 'sec-fetch-site': 'same-origin' }),
      await fetchStatus({ host }),
    ]).to.deep.equal([403, 403, 403]);
    expect([await fetchStatus({ origin }), await fetchStatus({ host, origin }, '/livez')]).to.deep.equal([200, 200]);
    await open.close();
    lines = [];

    const { record, token } = createToken('writer', 'write', Infinity);
    const accessFile = path.join(folder, 'access');
    writeFileSync(accessFile, `${formatToken(record)}\n`);
    await start({ accessFile });
    expect(await fetchStatus({ host, origin, authorization: `Bearer ${token}` })).to.equal(200);
  });

  it('serves clients the same metrics as its page, followed by those of the app', async () => {
    const shown: NodeApp<{ readonly colour: string }> = {
      ...paged,
      compose: async (settings) => {
        const metric = { name: 'plain_rows', type: 'gauge', unit: undefined, help: 'Rows.', labels: [] } as const;
        const series = [{ labels: {}, value: 7 }];
        return {
          ...(await paged.compose(settings)),
          metrics: () => [{ metrics: [metric], read: () => [{ type: metric.type, metric, series }] }],
        };
      },
    };
    const port = await findFreePorts(1);
    const address = `ws://127.0.0.1:${port}`;
    const { host } = await start({ members: `n1=${address}`, listen: `127.0.0.1:${port}` }, shown);
    while (host.status()[0]?.role !== 'leader') await sleep(5);
    for (let i = 0; i < 3; i++) await host.group('main').write(Buffer.from('x'));
    await using client = new RaftClient({ transport: new WsClientTransport(), endpoints: [address] });
    const prefixes = ['lol_raft_proposals_total', 'plain_'];
    const { families } = await readMetrics(client, { node: address, prefixes });
    expect(families.map(({ metric, series }) => [metric.name, series])).to.deep.equal([
      ['lol_raft_proposals_total', [{ labels: { group: 'main' }, value: 3 }]],
      ['plain_rows', [{ labels: {}, value: 7 }]],
    ]);
    expect(await (await fetch(`${urlOf()}/metrics`)).text()).to.match(/^lol_raft_proposals_total\{group="main"\} 3$/m);
  });

  it('rejects an undiallable address in a membership change', async () => {
    const port = await findFreePorts(1);
    const own = `ws://127.0.0.1:${port}`;
    const { host } = await start({ members: `n1=${own}`, listen: `127.0.0.1:${port}` });
    while (host.status()[0]?.role !== 'leader') await sleep(5);
    await using client = new RaftClient({ transport: new WsClientTransport(), endpoints: [own] });
    const address = `127.0.0.1:${port}`;
    const [n1, n2] = [nodeId('n1'), nodeId('n2')];
    const changes: MemberChange[] = [
      { type: 'move', id: n1, address },
      { type: 'add', id: n2, address, role: 'learner' },
      { type: 'replace', id: n1, by: { id: n2, address } },
    ];
    for (const change of changes) {
      const error: unknown = await client.changeMembership([change]).catch((why: unknown) => why);
      expect(error, change.type).to.be.instanceOf(InvalidArgumentError);
      expect(String(error)).to.include(`as in ws://${address}`);
    }
    expect(host.status()[0]?.membership.members.map((member) => member.address)).to.deep.equal([own]);
  });

  it('does not bootstrap with an undiallable address, and leaves its directory unbound', async () => {
    const found = async (address: string): Promise<RaftHost> =>
      RaftHost.start({
        id: 'n1',
        cluster: { name: 'plain', token: '' },
        initial: 'new',
        members: [
          { id: 'n1', address: 'ws://127.0.0.1:7001' },
          { id: 'n2', address },
        ],
        groups: { main: { app: new PotApp() } },
        transport: new WsTransport(),
        storage: await RocksStorage.open(folder),
      });
    const error: unknown = await found('127.0.0.1:7002').catch((why: unknown) => why);
    expect(error).to.be.instanceOf(InvalidArgumentError);
    const storage = await RocksStorage.open(folder);
    expect((await storage.load()).identity).to.equal(undefined);
    await storage.close();
    await (await found('ws://127.0.0.1:7002')).close();
  });

  it('applies its access policy to the routes of the app, and reloads the file', async () => {
    const file = path.join(folder, 'access.json');
    const writer = createToken('writer', 'write', Date.now() + 60_000);
    const reader = createToken('reader', 'read', Date.now() + 60_000);
    const write = (...tokens: (typeof writer)[]): void =>
      writeFileSync(file, tokens.map(({ record }) => `${formatToken(record)}\n`).join(''));
    write(writer, reader);
    await start({ accessFile: file });
    const fetchStatus = async (token?: string): Promise<number> => {
      const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
      return (await fetch(`${urlOf()}/colour`, { headers })).status;
    };
    expect(await fetchStatus()).to.equal(401);
    expect(await fetchStatus('x')).to.equal(401);
    expect(await fetchStatus(reader.token)).to.equal(403);
    expect(await fetchStatus(writer.token)).to.equal(200);
    write(reader);
    process.kill(process.pid, 'SIGHUP');
    while ((await fetchStatus(writer.token)) !== 401) await sleep(20);
    expect((await fetch(`${urlOf()}/livez`)).status).to.equal(200);
  });

  it('revokes a removed token, with any line endings and despite other errors', async () => {
    const file = path.join(folder, 'access');
    const ca = new Authority('lol');
    const own = ca.issue('n1');
    const files = { tlsCert: own.cert, tlsKey: own.key, tlsCa: ca.cert };
    for (const [name, pem] of Object.entries(files)) writeFileSync(path.join(folder, name), pem);
    const make = (id: string): ReturnType<typeof createToken> => createToken(id, 'write', Date.now() + 600_000);
    const made = [make('ops'), make('second'), make('third')] as const;
    const [ops, second, third] = made.map(({ token }) => token);
    const line = (at: 0 | 1 | 2): string => formatToken(made[at].record);
    writeFileSync(file, `\uFEFF# who may\r\n${line(0)}  \r\n${line(1)}\r\n${line(2)}\r\n`);
    const named = Object.fromEntries(Object.keys(files).map((name) => [name, path.join(folder, name)]));
    const port = await findFreePorts(1);
    const address = `wss://127.0.0.1:${port}`;
    await start({ ...named, members: `n1=${address}`, listen: `127.0.0.1:${port}`, accessFile: file });
    const fetchStatus = async (token: string | undefined): Promise<number> =>
      (await fetch(`${urlOf()}/colour`, { headers: { authorization: `Bearer ${token ?? ''}` } })).status;
    const noted = async (): Promise<unknown> => {
      const tls = { ca: ca.cert, ...own };
      await using client = new RaftClient({ transport: new WsClientTransport({ tls }), endpoints: [address] });
      return (await client.status(address)).problems?.find(({ name }) => name === 'files')?.text;
    };
    const report = async (): Promise<string> => (await fetch(`${urlOf()}/readyz?verbose`)).text();
    expect([await fetchStatus(ops), await fetchStatus(second), await fetchStatus(third)]).to.deep.equal([
      200, 200, 200,
    ]);
    expect(await report()).to.include('[+]files ok');

    // An invalid certificate does not prevent the revocation.
    writeFileSync(path.join(folder, 'tlsCert'), 'half of it');
    writeFileSync(file, `# second has left\r\n${line(0)}\r\n${line(2)}\r\n`);
    process.kill(process.pid, 'SIGHUP');
    await until(async () => (await fetchStatus(second)) === 401, 'the token is taken away');
    expect([await fetchStatus(ops), await fetchStatus(third)]).to.deep.equal([200, 200]);
    await until(async () => (await report()).includes('[!]files: tlsCert cannot be used'), 'health shows it');

    expect(await noted()).to.match(/^tlsCert cannot be used/);

    // An invalid line of the access file grants nothing, and does not prevent a revocation either.
    writeFileSync(path.join(folder, 'tlsCert'), own.cert);
    writeFileSync(file, `${line(0)}\r\n${line(1)}\r\ntoken third everything\r\n`);
    process.kill(process.pid, 'SIGHUP');
    await until(async () => (await fetchStatus(third)) === 401, 'the token is taken away');
    expect([await fetchStatus(ops), await fetchStatus(second)]).to.deep.equal([200, 401]);
    await until(async () => (await report()).includes('[!]files: line 3 of the access file'), 'health shows it');

    // A missing file changes no rights.
    rmSync(file);
    process.kill(process.pid, 'SIGHUP');
    await until(async () => (await report()).includes('[!]files: accessFile cannot be read'), 'health shows it');
    expect(await fetchStatus(ops)).to.equal(200);
    writeFileSync(file, line(1));
    process.kill(process.pid, 'SIGHUP');
    await until(async () => (await fetchStatus(second)) === 200, 'a good file counts');
    await until(async () => (await report()).includes('[+]files ok'), 'health is well again');
    expect(await noted()).to.equal(undefined);
  });

  it('uses the configured storage, and detects it on restart', async () => {
    const overrides = { dataDir: path.join(folder, 'data'), snapshots: 'none' };
    const names = async (storage: string | undefined): Promise<string[]> => {
      await start({ ...overrides, storage });
      await server?.close();
      server = undefined;
      return readdirSync(overrides.dataDir);
    };
    expect(await names('rocksdb')).to.include('STORE');
    expect(await names(undefined))
      .to.include('STORE')
      .and.to.not.include('identity');
    const refusal = await names('wal').catch((error: unknown) => error);
    expect(refusal).to.be.instanceOf(InvalidArgumentError);
    expect((refusal as Error).message).to.match(/is kept by storage rocksdb, and not by wal/);
    overrides.dataDir = path.join(folder, 'other');
    if (process.platform !== 'win32') expect(await names('wal')).to.include('identity');
  });

  it('ignores a trailing space in the token, unless the cluster was bootstrapped with it', async () => {
    const members = [{ id: 'n1', address: 'ws://127.0.0.1:7001' }];
    const idOf = (token: string): string => clusterIdOf({ name: 'plain', token }, members);
    const disk = (name: string) => ({ storage: 'rocksdb', dataDir: path.join(folder, name), snapshots: 'none' });
    const clusterOf = async (overrides: Readonly<Record<string, unknown>>): Promise<string> => {
      const { host } = await start(overrides);
      await server?.close();
      server = undefined;
      return host.clusterId;
    };
    expect(await clusterOf({ ...disk('new'), clusterToken: 'blue \r' })).to.equal(idOf('blue'));
    expect(await clusterOf({ ...disk('new'), clusterToken: 'blue' })).to.equal(idOf('blue'));
    const old = await RocksStorage.open(path.join(folder, 'old'));
    await (
      await RaftHost.start({
        id: 'n1',
        cluster: { name: 'plain', token: 'blue ' },
        initial: 'new',
        members,
        groups: { main: { app: new PotApp() } },
        transport: new WsTransport(),
        storage: old,
      })
    ).close();
    expect(await clusterOf({ ...disk('old'), clusterToken: 'blue ' })).to.equal(idOf('blue '));
  });
});
