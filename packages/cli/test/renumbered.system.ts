import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { nodeId } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { pino } from 'pino';
import { findFreePorts } from '../src/local/ports.js';
import { checkSettings, serve, type Server } from '../src/node.js';
import { PotApp } from './support/pot-app.js';
import { PLAIN } from './support/plain-app.js';

const IDS = ['n1', 'n2', 'n3'];
const app: typeof PLAIN = {
  ...PLAIN,
  compose: async (settings) => ({ ...(await PLAIN.compose(settings)), group: () => ({ app: new PotApp() }) }),
};

describe('nodes that get new addresses', () => {
  let folder = '';
  let servers: Server[] = [];
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-serve-'));
  });
  afterEach(async () => {
    await stop();
    rmSync(folder, { recursive: true });
  });

  async function stop(): Promise<void> {
    await Promise.all(servers.map((server) => server.close()));
    servers = [];
  }
  const log = pino({ level: 'silent' });
  const start = async (members: Readonly<Record<string, string>>, ids = Object.keys(members)): Promise<void> => {
    const begun = ids.map((id) => {
      const settings = checkSettings(app, { id, members, dataDir: path.join(folder, id) });
      return serve(app, settings, log, new AbortController().signal);
    });
    servers.push(...(await Promise.all(begun)));
  };
  /** Starts the nodes with `join`, so that each knows some addresses but not their ids. */
  const join = async (members: Readonly<Record<string, string>>): Promise<void> => {
    const begun = Object.entries(members).map(([id, own]) => {
      const others = Object.values(members).filter((address) => address !== own);
      const listen = own.replace('ws://', '');
      const settings = checkSettings(app, { id, listen, join: others.join(), dataDir: path.join(folder, id) });
      return serve(app, settings, log, new AbortController().signal);
    });
    servers.push(...(await Promise.all(begun)));
  };
  const freeAddresses = async (): Promise<Record<string, string>> => {
    const first = await findFreePorts(IDS.length);
    return Object.fromEntries(IDS.map((id, i) => [id, `ws://127.0.0.1:${first + i}`]));
  };
  const leader = (): Server | undefined => servers.find(({ host }) => host.group('main').status().role === 'leader');
  const write = async (): Promise<void> => {
    await until(() => leader() !== undefined, 'a leader is elected');
    await leader()?.host.group('main').write(Buffer.from('drop'));
  };
  /** The addresses in each node's own configuration. */
  const known = (): unknown[] =>
    servers.map(({ host }) =>
      Object.fromEntries(
        host
          .group('main')
          .status()
          .membership.members.map(({ id, address }) => [id, address]),
      ),
    );

  it('find each other and update the configuration, whether two of three move or all', async () => {
    const first = await freeAddresses();
    await start(first);
    await write();
    await stop();
    const second = { ...(await freeAddresses()), n1: first['n1'] ?? '' };
    for (const members of [second, await freeAddresses()]) {
      await start(members);
      await write();
      await until(() => known().every((each) => JSON.stringify(each) === JSON.stringify(members)), 'all know it');
      // Requesting the same change manually succeeds.
      const [[id, address] = ['', '']] = Object.entries(members);
      await until(() => leader()?.host.group('main').status().membership.committed === true, 'it is committed');
      const moved = await leader()
        ?.host.group('main')
        .changeMembership([{ type: 'move', id: nodeId(id), address }]);
      expect(moved?.index).to.be.above(0);
      await stop();
    }
  });

  it('also find each other by their join addresses', async () => {
    await start(await freeAddresses());
    await write();
    await stop();
    const members = await freeAddresses();
    await join(members);
    await write();
    await until(() => known().every((each) => JSON.stringify(each) === JSON.stringify(members)), 'all know it');
  });

  it('are moved although a node of another cluster has taken a former address', async () => {
    const first = await freeAddresses();
    await start(first);
    await write();
    await stop();
    const members = { n2: first['n2'] ?? '' };
    const settings = checkSettings(app, { id: 'n2', members, dataDir: path.join(folder, 'other') });
    const other = await serve(app, settings, log, new AbortController().signal);
    try {
      const second = await freeAddresses();
      await start(second);
      await until(() => known().every((each) => JSON.stringify(each) === JSON.stringify(second)), 'all know it');
    } finally {
      await other.close();
    }
  });

  it('keep their configured addresses while those are reachable', async () => {
    const first = await freeAddresses();
    await start(first);
    await write();
    await stop();
    // The same machines by another name.
    const renamed = Object.fromEntries(
      Object.entries(first).map(([id, at]) => [id, at.replace('127.0.0.1', 'localhost')]),
    );
    await start(renamed);
    await write();
    await until(() => servers.every(({ host }) => (host.traffic()?.size ?? 0) === IDS.length - 1), 'all are connected');
    await write();
    for (const each of known()) expect(each).to.deep.equal(first);
  });
});
