import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { openStorage } from '@lolraft/data-directory';
import { nodeId, UnavailableError } from '@lolraft/raft-core';
import { requestInit } from '@lolraft/raft-core/internal';
import { until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { pino } from 'pino';
import { findFreePorts } from '../src/local/ports.js';
import { checkSettings, serve, type Server } from '../src/node.js';
import { PLAIN } from './support/plain-app.js';

const IDS = ['n1', 'n2', 'n3'];

describe('the bootstrap of served nodes', () => {
  let folder = '';
  let port = 0;
  let lines: string[] = [];
  const servers = new Map<string, Server>();
  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-serve-'));
    port = await findFreePorts(4);
    lines = [];
  });
  afterEach(async () => {
    await stop(...servers.keys());
    rmSync(folder, { recursive: true });
  });

  const log = pino({}, { write: (line) => void lines.push(line) });
  const listen = (id: string): string => `127.0.0.1:${port + IDS.indexOf(id)}`;
  const address = (id: string): string => `ws://${listen(id)}`;
  const membersOf = (...ids: string[]) => Object.fromEntries(ids.map((id) => [id, address(id)]));
  async function start(id: string, overrides: object, signal = new AbortController().signal): Promise<Server> {
    const server = await serve(
      PLAIN,
      checkSettings(PLAIN, { id, dataDir: path.join(folder, id), snapshots: 'none', ...overrides }),
      log,
      signal,
    );
    servers.set(id, server);
    return server;
  }
  async function stop(...ids: string[]): Promise<void> {
    await Promise.all(ids.map(async (id) => servers.get(id)?.close()));
    for (const id of ids) servers.delete(id);
  }
  const groups = () => [...servers.values()].map(({ host }) => host.group('main'));
  async function leader() {
    const find = () => groups().find((group) => group.status().role === 'leader');
    await until(() => find() !== undefined, 'a node leads');
    const group = find();
    if (group === undefined) return await leader();
    await group.write(Uint8Array.of(1));
    return group;
  }
  const logged = (text: string): number => lines.filter((line) => line.includes(text)).length;

  it('refuses the first node of a grown cluster that comes back empty, before it serves', async () => {
    await start('n1', { members: membersOf('n1') });
    const group = await leader();
    for (const id of ['n2', 'n3']) {
      await start(id, { join: address('n1'), listen: listen(id) });
      await group.changeMembership([{ type: 'add', id: nodeId(id), address: address(id), role: 'voter' }]);
    }
    await stop('n1');
    await leader();
    rmSync(path.join(folder, 'n1'), { recursive: true });
    const { failed } = await start('n1', { members: membersOf('n1'), autoRenew: false });
    expect(await failed).to.include({ code: 'STORE_REFUSED' });
  });

  it('bootstraps no cluster from nodes that were added to the member list, and keeps serving the data', async () => {
    // A single node often has another address at first.
    const { host } = await start('n1', { members: `n1=${address('n3')}` });
    await leader();
    await stop('n1');
    for (const id of IDS) await start(id, { members: membersOf(...IDS) });
    expect(logged('waits to be added to the cluster')).to.equal(2);
    expect([...servers.values()].map((server) => server.host.clusterId)).to.deep.equal(IDS.map(() => host.clusterId));
    expect((await leader()).status()).to.include({ id: 'n1' });
  });

  it('lets the added nodes make no cluster while the old one is down, or after it is back', async () => {
    const quick = { members: membersOf(...IDS), heartbeatInterval: 20, electionTimeoutMin: 200 };
    await start('n1', { members: membersOf('n1') });
    await leader();
    await stop('n1');
    for (const id of ['n2', 'n3']) await start(id, quick);
    await until(() => logged('waits until all members have started') === 2, 'both say that they wait');
    await start('n1', quick);
    await until(() => logged('a member runs another cluster') === 2, 'both say why they wait');
    expect(groups().map((group) => group.status().term > 0)).to.deep.equal([false, false, true]);
  });

  it('waits for raftctl init if it is manual, and finds its cluster again with any list of members', async () => {
    const manual = { members: membersOf(...IDS), bootstrap: 'manual' };
    const started = IDS.map((id) => start(id, manual));
    await until(() => logged('raftctl init --endpoints') === 3, 'all wait');
    const connection = await new WsClientTransport().connect(address('n2'));
    const cluster = await requestInit(connection, {});
    await connection.close();
    expect((await Promise.all(started)).map(({ host }) => host.clusterId)).to.deep.equal([cluster, cluster, cluster]);
    await leader();
    await stop(...IDS);
    for (const id of ['n1', 'n3']) await start(id, { ...manual, members: membersOf('n1', 'n3') });
    await leader();
    rmSync(path.join(folder, 'n2'), { recursive: true });
    expect(await (await start('n2', { ...manual, autoRenew: 'false' })).failed).to.include({ code: 'STORE_REFUSED' });
  });

  it('finds a cluster that has grown beyond its manual members, and creates no second one', async () => {
    const manual = { members: membersOf('n1'), bootstrap: 'manual' };
    const init = async (): Promise<unknown> => {
      const connection = await new WsClientTransport().connect(address('n1'));
      return await requestInit(connection, {}).finally(() => connection.close());
    };
    const first = start('n1', manual);
    await until(() => logged('raftctl init --endpoints') === 1, 'it waits');
    const cluster = await init();
    await first;
    const group = await leader();
    for (const id of ['n2', 'n3']) {
      await start(id, { join: address('n1'), listen: listen(id) });
      await group.changeMembership([{ type: 'add', id: nodeId(id), address: address(id), role: 'voter' }]);
    }
    await stop('n1');
    rmSync(path.join(folder, 'n1'), { recursive: true });
    const second = start('n1', manual);
    const isRefused = (error: unknown): boolean => !(error instanceof UnavailableError);
    await until(() => init().then(() => true, isRefused), 'the node has responded to init');
    const { host } = await second;
    expect(host.clusterId).to.equal(cluster);
    await until(() => host.group('main').configuration.voters.some(({ store }) => store === host.storeId), 'it votes');
  });

  it('does not take the cluster id of a member that was started without the manual bootstrap', async () => {
    const end = new AbortController();
    await start('n2', { members: membersOf('n1', 'n2') });
    const started = start('n1', { members: membersOf('n1', 'n2'), bootstrap: 'manual' }, end.signal);
    await until(() => logged('raftctl init --endpoints') === 1, 'it has asked, and waits');
    end.abort();
    expect(await started.catch((error: unknown) => error)).to.include({ code: 'ABORTED' });
  });

  it('ends the wait at a signal, and releases the directory and the port', async () => {
    const end = new AbortController();
    const started = start('n1', { members: membersOf('n1'), bootstrap: 'manual' }, end.signal);
    await until(() => logged('raftctl init --endpoints') === 1, 'it waits');
    end.abort();
    expect(await started.catch((error: unknown) => error)).to.include({ code: 'ABORTED' });
    await start('n1', { members: membersOf('n1') });
  });

  it('refuses an old copy that was opened more often than its original', async () => {
    const [directory, copy] = [path.join(folder, 'n3'), path.join(folder, 'copy')];
    const usual = { members: membersOf(...IDS) };
    const isMet = () => groups().every((group) => group.status().peers.every(({ connected }) => connected));
    for (const id of IDS) await start(id, usual);
    await leader();
    await stop('n3');
    // Starts that fail before they listen must not use up the starts that get a random number.
    for (let i = 0; i < 9; i++)
      expect(await start('n3', { ...usual, listen: listen('n1') }).catch(() => 'failed')).to.equal('failed');
    cpSync(directory, copy, { recursive: true });
    await start('n3', usual);
    await until(isMet, 'all are connected');
    await stop('n3');
    for (let i = 0; i < 3; i++) await (await openStorage(copy)).close();
    const { failed } = await start('n3', { ...usual, dataDir: copy });
    expect(await failed).to.include({ code: 'STORE_REFUSED', isOldCopy: true });
  });

  it('opens a directory that still waits for its members, but not with other members', async () => {
    const { host } = await start('n1', { members: membersOf(...IDS) });
    await stop('n1');
    const refusal = await start('n1', { members: membersOf('n1') }).catch((error: unknown) => error);
    expect(refusal).to.include({ code: 'IDENTITY_MISMATCH' });
    const reopened = await start('n1', { members: membersOf(...IDS), bootstrap: 'manual' });
    expect(reopened.host.clusterId).to.equal(host.clusterId);
  });

  it('creates no cluster with a member that has another cluster name', async () => {
    const end = new AbortController();
    const manual = { members: membersOf('n1', 'n2'), bootstrap: 'manual' };
    const started = [start('n1', manual, end.signal), start('n2', { ...manual, clusterName: 'other' }, end.signal)];
    await until(() => logged('raftctl init --endpoints') === 2, 'both wait');
    const connection = await new WsClientTransport().connect(address('n1'));
    const refusal = await requestInit(connection, {}).catch((error: unknown) => error);
    end.abort();
    await Promise.allSettled([...started, connection.close()]);
    expect(refusal).to.have.property('message').that.includes('waits for the cluster "other"');
  });

  it('adds groups to a manual cluster only with initial new, which bootstraps no empty directory', async () => {
    const manual = { members: membersOf('n1'), bootstrap: 'manual' };
    const started = start('n1', { ...manual, initial: 'new' });
    await until(() => logged('raftctl init --endpoints') === 1, 'it waits');
    const connection = await new WsClientTransport().connect(address('n1'));
    await requestInit(connection, {}).finally(() => connection.close());
    await started;
    await leader();
    await stop('n1');
    const more = { ...manual, groups: 'main,other' };
    expect(await start('n1', more).catch((error: unknown) => error)).to.include({ code: 'GROUP_NOT_FOUND' });
    const { host } = await start('n1', { ...more, initial: 'new' });
    await until(() => host.group('other').status().role === 'leader', 'the new group has a leader');
  });
});
