import { type ClientTransport, InvalidArgumentError, type RaftApp, RaftHost } from '@lolraft/raft-core';
import { MemoryNetwork } from '@lolraft/raft-testkit';
import { MemoryStorage } from '@lolraft/storage-memory';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { RaftClient } from '../src/index.js';
import { payload, text } from './support/fake-cluster.js';

function counter(): RaftApp {
  let count = 0;
  return {
    apply: (commands) => commands.map(() => payload(String(++count))),
    query: () => payload(String(count)),
    install: () => void (count = 0),
  };
}

const codeOf = (call: Promise<unknown>) =>
  call.then(
    () => 'success',
    (error: unknown) => (error as { code: string }).code,
  );

describe('the clients of other groups', () => {
  const members = ['n1', 'n2', 'n3'].map((id) => ({ id, address: `mem:${id}` }));
  const names = Array.from({ length: 12 }, (_, i) => `g${i}`);
  let hosts: RaftHost[];
  let client: RaftClient;
  let dials: string[];
  let streams: number;
  let statusRequests: { now: number; most: number };

  beforeEach(async () => {
    const network = new MemoryNetwork();
    hosts = await Promise.all(
      members.map(({ id, address }) =>
        RaftHost.start({
          id,
          cluster: { name: 'groups', token: '' },
          initial: 'new',
          members,
          groups: Object.fromEntries(['main', ...names].map((name) => [name, { app: counter() }])),
          transport: network.transport(address),
          storage: new MemoryStorage(),
        }),
      ),
    );
    [dials, streams, statusRequests] = [[], 0, { now: 0, most: 0 }];
    const transport: ClientTransport = {
      async connect(address, options) {
        const connection = await network.client().connect(address, options);
        dials.push(address);
        return {
          closed: connection.closed,
          call(request, call) {
            if (request.type !== 'status') return connection.call(request, call);
            statusRequests.most = Math.max(statusRequests.most, ++statusRequests.now);
            return connection.call(request, call).finally(() => statusRequests.now--);
          },
          stream: (request, call) => (streams++, connection.stream(request, call)),
          close: () => connection.close(),
        };
      },
    };
    client = new RaftClient({ transport, endpoints: ['mem:n1'] });
  });

  afterEach(async () => {
    await client.close();
    await Promise.all(hosts.map((host) => host.close()));
  });

  const write = async (to: RaftClient) => text((await to.write(payload('+'))).value);
  const writeAll = () => Promise.all(names.map((name) => write(client.group(name))));
  const createAtN3 = (name: string) =>
    hosts[2]!.createGroup(name, { initial: 'new', members: members.slice(2), app: counter() });

  it('share one connection to each node, hold no stream, and follow their own leaders', async () => {
    expect(await writeAll()).to.deep.equal(names.map(() => '1'));
    expect(streams).to.equal(0);
    expect(await write(client)).to.equal('1');
    await hosts[0]!.shutdown();
    expect(await writeAll()).to.deep.equal(names.map(() => '2'));
    expect(dials.sort()).to.deep.equal(members.map(({ address }) => address));
  });

  it('search for only a few leaders at a time', async () => {
    await Promise.allSettled(Array.from({ length: 200 }, (_, i) => write(client.group(`none-${i}`))));
    expect(statusRequests.most).to.be.within(32, 3 * 33);
  });

  it('find a group that no endpoint runs', async () => {
    await createAtN3('far');
    expect(await write(client.group('far'))).to.equal('1');
  });

  it('find such a group for a local read too', async () => {
    await createAtN3('far');
    expect(text((await client.group('far').read(payload(''), { level: 'local' })).value)).to.equal('0');
  });

  it('are not kept for an unknown group, but work once it exists', async () => {
    const early = client.group('later');
    expect(await codeOf(write(early))).to.equal('GROUP_NOT_FOUND');
    expect(client.group('later')).not.to.equal(early);
    await createAtN3('later');
    expect(await write(early)).to.equal('1');
    await client.close();
    expect(await codeOf(write(early))).to.equal('CLOSED');
  });

  it('are shared once they are used, and close only with the client that has made them', async () => {
    const [first, second] = [client.group('g0'), client.group('g1')];
    const unused = client.group('g2');
    expect(client.group('g2')).not.to.equal(unused);
    const writes = [write(first), write(second)];
    expect(second.group('g0')).to.equal(first);
    await first.close();
    expect([...(await Promise.all(writes)), await write(first)]).to.deep.equal(['1', '1', '2']);
    expect(dials).to.deep.equal([...new Set(dials)]);
    await client.close();
    for (const each of [second, unused]) expect(await codeOf(write(each))).to.equal('CLOSED');
    expect(() => client.group('g2'))
      .to.throw()
      .with.property('code', 'CLOSED');
  });

  it('leave no timer after a local read', async () => {
    const timers = () => process.getActiveResourcesInfo().filter((kind) => kind === 'Timeout').length;
    await client.close();
    await Promise.all(hosts.map((host) => host.close()));
    const before = timers();
    const refusing = { connect: () => Promise.reject(new InvalidArgumentError('no such address')) };
    const other = new RaftClient({ transport: refusing, endpoints: ['mem:n1'] });
    expect(await codeOf(other.group('g0').read(payload(''), { level: 'local' }))).to.equal('INVALID_ARGUMENT');
    await other.close();
    expect(timers()).to.be.at.most(before);
  });

  it('refuse an invalid id', () => {
    for (const id of ['', 'a/b', undefined as unknown as string])
      expect(() => client.group(id))
        .to.throw()
        .with.property('code', 'INVALID_ARGUMENT');
  });
});
