import { existsSync, writeFileSync } from 'node:fs';
import { mock } from 'node:test';
import { ProtocolError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import {
  AppError,
  jsonCodec,
  RaftAppClient,
  RaftClient,
  start,
  typedApp,
  WsClientTransport,
  WsTransport,
} from '../../src/index.js';
import { failure, freeMembers, testNodes } from '../support/cluster.js';
import { Journal, textOf } from './support.js';
import { openStorage } from '@lolraft/data-directory';
import { readArchiveLocation } from '@lolraft/node/internal';

describe('start with the factory of a RaftApp', () => {
  const nodes = testNodes();
  const base = (id = 'n1') => ({ ...nodes.options(id), cluster: 'journal' });

  it('serves typed calls from each node and from a remote client', async () => {
    const codec = jsonCodec<number, number, null, string>();
    const app = () => {
      let total = 0;
      const apply = (add: number): number => {
        if (add < 0) throw new AppError('NEGATIVE', 'it only grows');
        return (total += add);
      };
      return typedApp({ apply, query: () => `${total}`, install() {}, snapshot: () => ({ read: () => [] }) }, codec);
    };
    const members = await freeMembers(['n1', 'n2']);
    const all = await Promise.all(
      Object.keys(members).map(async (id) => nodes.adopt(await start({ ...base(id), members, app }))),
    );
    const endpoints = Object.values(members);
    await using remote = new RaftAppClient(new RaftClient({ transport: new WsClientTransport(), endpoints }), codec);
    for (const [i, each] of [...all, remote].entries()) {
      expect((await each.write(1)).value satisfies number).to.equal(i + 1);
      expect((await each.read(null)) satisfies string).to.equal(`${i + 1}`);
      expect(await failure(each.write(-1))).to.be.instanceOf(AppError);
    }
  });

  for (const source of ['log', 'snapshot'])
    it(`mounts the services of a typedApp, and repeats a refusal after a restart from the ${source}`, async () => {
      const handle = async (request: Uint8Array): Promise<Uint8Array> => request;
      const app = () =>
        typedApp(
          {
            apply(): never {
              throw new AppError('TAKEN', 'it is taken');
            },
            query: () => null,
            install() {},
            snapshot: () => ({ read: () => [] }),
            servicesToMount: [{ name: 'test.Echo', methods: { Echo: { kind: 'unary', role: 'read', handle } } }],
          },
          jsonCodec(),
        );
      const options = { ...base(), members: await freeMembers(['n1']), app };
      const first = nodes.adopt(await start(options));
      const endpoints = Object.values(options.members);
      await using client = new RaftClient({ transport: new WsClientTransport(), endpoints });
      expect(textOf(await client.call('test.Echo', 'Echo', Buffer.from('x')))).to.equal('x');
      const place = { session: (await client.operateSession('open')).session, sequence: 1 };
      const refusal = { appCode: 'TAKEN', outcome: 'not_applied' };
      expect(await failure(client.write(Buffer.from('1'), { place }))).to.include(refusal);
      if (source === 'snapshot') await first.raft.takeSnapshot();
      await first.close();
      nodes.adopt(await start(options));
      expect(await failure(client.write(Buffer.from('1'), { place }))).to.include(refusal);
    });

  for (const name of ['wal', 'rocksdb'] as const)
    it(`records its archive for a recovery in a storage (${name}) that the program has opened`, async () => {
      const [directory, to] = [`${base().folder}-log`, `${base().folder}-archive`];
      const storage = await openStorage(directory, { storage: name });
      const node = nodes.adopt(await start({ ...base(), app: () => new Journal(), storage, backup: { to } }));
      await node.close();
      expect(await readArchiveLocation(directory)).to.equal(to);
      await (await openStorage(directory)).close();
    });

  it('becomes ready although the app cannot decode the probe', async () => {
    const query = (): never => {
      throw new ProtocolError('no such query');
    };
    const app = () => Object.assign(new Journal(), { query });
    const node = nodes.adopt(await start({ ...base(), app }));
    await until(() => node.health().ready, 'it is ready');
    expect(node.metrics()).to.include('lol_');
  });

  it('closes the resources of an instance, also if the start fails', async () => {
    const closed: string[] = [];
    const failed = start({
      ...base(),
      storage: 'memory',
      app({ folder, onClose }) {
        onClose(() => closed.push(folder));
        onClose(() => closed.push('latest'));
        throw new AppError('BROKEN', 'no database');
      },
    });
    expect((await failure(failed)).message).to.include('no database');
    expect(closed).to.have.length(2);
    expect(closed[0]).to.equal('latest');
    expect(existsSync(closed[1]!)).to.equal(false);
  });

  it('explains a class, another result, and an instance', async () => {
    const messageOf = async (app: unknown) => (await failure(start({ ...base(), app: app as never }))).message;
    expect(await messageOf(Journal)).to.include('() => new Journal()');
    for (const result of [undefined, { state: 0, apply: () => 0 }])
      expect(await messageOf(() => result)).to.include('must return a RaftApp');
    expect(await messageOf(new Journal())).to.include(
      'pass a function that makes it to start: app: () => new Journal()',
    );
  });

  it('takes bytes if the codec of the app is something else', async () => {
    const app = (): Journal => Object.assign(new Journal(), { codec: 'utf8' });
    const warn = mock.method(console, 'warn', () => undefined).mock;
    const node = nodes.adopt(await start({ ...base(), app }).finally(() => warn.restore()));
    expect(warn.calls[0]?.arguments.join()).to.include("ignores the app's codec");
    expect(textOf((await node.write(Buffer.from('a'))).value)).to.equal('a');
  });

  it('enforces accessFile on another transport from the start', async () => {
    const accessFile = nodes.path('access');
    writeFileSync(accessFile, `token ops admin 2099-01-01T00:00:00Z sha256:${'0'.repeat(64)}`);
    const own = { transport: new WsTransport({ listen: '127.0.0.1:0' }), clientTransport: new WsClientTransport() };
    const node = nodes.adopt(await start({ ...base(), ...own, accessFile, app: () => new Journal() }));
    await using client = new RaftClient({ transport: own.clientTransport, endpoints: [node.raft.address] });
    expect((await failure(client.write(Buffer.from('a')))).code).to.equal('UNAUTHENTICATED');
  });
});
