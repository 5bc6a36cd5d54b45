import { deepEqual, rejects } from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import {
  AppError,
  type AppHost,
  type ClientTransport,
  jsonCodec,
  type MethodContext,
  type MountedService,
  type RaftApp,
  RaftNode,
  typedApp,
  UnavailableError,
} from '@lolraft/raft-core';
import { encodeError } from '@lolraft/raft-core/internal';
import { MemoryNetwork } from '@lolraft/raft-testkit';
import { MemoryStorage } from '@lolraft/storage-memory';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { RaftClient } from '../src/index.js';
import { payload, text } from './support/fake-cluster.js';

const SERVICE = 'test.Feed';
const REFUSE = payload('"refuse"');
const REFUSAL = { code: 'APP_ERROR', appCode: 'TAKEN', outcome: 'not_applied' };
const TERM_ENDED = { code: 'LEADERSHIP_LOST', retryable: true };

class App {
  applied = 0;
  host: AppHost | undefined;
  readonly signals: AbortSignal[] = [];
  readonly servicesToMount: MountedService[] = [
    {
      name: SERVICE,
      methods: { Idle: { kind: 'stream', role: 'read', handle: (_, context) => this.#idle(context) } },
      duplex: { Echo: { role: 'read', handle: (messages) => messages } },
    },
  ];

  apply(command: string): number {
    this.applied++;
    if (command === 'refuse') throw new AppError('TAKEN', 'it is taken', { retryable: true });
    if (command === 'half') throw new AppError('HALF', 'it is half done', { outcome: 'unknown' });
    return this.applied;
  }

  query(): number {
    return this.applied;
  }

  install(): void {
    this.applied = 0;
  }

  attachToHost(host: AppHost): void {
    this.host = host;
  }

  /** A method that ignores its signal, so that the node has to end the stream. */
  async *#idle({ signal }: MethodContext): AsyncGenerator<Uint8Array> {
    this.signals.push(signal);
    yield payload(this.host!.node);
    await new Promise(() => undefined);
  }
}

/** Sends one message, and stays open. */
async function* oneMessage(): AsyncGenerator<Uint8Array> {
  yield payload('x');
  await new Promise(() => undefined);
}

describe('a client of real nodes', function () {
  this.timeout(30_000);
  const members = ['n1', 'n2', 'n3'].map((id) => ({ id, address: `mem:${id}` }));
  const endpoints = members.map(({ address }) => address);
  let network: MemoryNetwork;
  let nodes: RaftNode<unknown, unknown>[] = [];

  /** Resolves with the leader and a follower. */
  async function start(appOf: (id: string) => RaftApp) {
    network = new MemoryNetwork();
    nodes = await Promise.all(
      members.map(({ id, address }) =>
        RaftNode.start<unknown, unknown, unknown, unknown>({
          id,
          cluster: { name: 'typed', token: '' },
          initial: 'new',
          members,
          app: appOf(id),
          transport: network.transport(address),
          storage: new MemoryStorage(),
          forward: { transport: network.client() },
        }),
      ),
    );
    const [id] = await Promise.all(nodes.map((node) => node.waitForLeader()));
    return { leader: nodes.find((node) => node.id === id)!, follower: nodes.find((node) => node.id !== id)! };
  }
  afterEach(() => Promise.all(nodes.map((node) => node.close())));

  const connect = (): RaftClient => new RaftClient({ transport: network.client(), endpoints });

  /** A client that can dial only this node. */
  function through({ address }: { address: string }): RaftClient {
    const transport: ClientTransport = {
      connect: (to, options) =>
        to === address
          ? network.client().connect(to, options)
          : Promise.reject(new UnavailableError(`${to} cannot be resolved`, 'not_applied')),
    };
    return new RaftClient({ transport, endpoints: [address] });
  }

  it('takes no bytes of a plain RaftApp for an error', async () => {
    const bytes = encodeError(new AppError('TAKEN', 'only data'));
    const { leader } = await start(() => ({ apply: (all) => all.map(() => bytes), query: () => bytes, install() {} }));
    await using client = connect();
    deepEqual((await client.write(REFUSE)).value, bytes);
    deepEqual((await leader.host.group('main').write(REFUSE)).value, bytes);
  });

  describe('with a typedApp', () => {
    const apps = new Map<string, App>();
    let leader: RaftNode<unknown, unknown>;
    let follower: RaftNode<unknown, unknown>;

    beforeEach(async () => {
      for (const { id } of members) apps.set(id, new App());
      ({ leader, follower } = await start((id) => typedApp(apps.get(id)!, jsonCodec<string, number, null>())));
    });

    function cutOff({ address }: { address: string }): void {
      network.cut(
        [address],
        endpoints.filter((each) => each !== address),
      );
    }

    it('gets a refusal with its outcome, and does not retry it', async () => {
      await using direct = connect();
      await using indirect = through(follower);
      for (const client of [direct, indirect]) {
        await rejects(client.write(REFUSE), REFUSAL);
        await rejects(client.write(REFUSE, { idempotent: true }), REFUSAL);
        await rejects(client.write(payload('"half"')), { appCode: 'HALF', outcome: 'unknown' });
      }
      expect(text((await direct.write(payload('"count"'))).value)).to.equal('7');
    });

    it('gets the refusal again for a retry in a session, also from the next leader', async () => {
      await using client = connect();
      const place = { session: (await client.operateSession('open')).session, sequence: 1 };
      await rejects(client.write(REFUSE, { place }), REFUSAL);
      await rejects(client.write(REFUSE, { place }), REFUSAL);
      await client.transferLeadership();
      await rejects(client.write(REFUSE, { place }), REFUSAL);
      expect(text((await client.read(payload('null'))).value)).to.equal('1');
    });

    it('is not needed for a refusal: AppHost.write and RaftGroup.write reject too', async () => {
      await rejects(apps.get(leader.id)!.host!.write(REFUSE), REFUSAL);
      for (const node of [leader, follower]) await rejects(node.host.group('main').write(REFUSE), REFUSAL);
    });

    it('sees the streams to a leader end when that is cut off, and the others go on', async () => {
      await using client = connect();
      const streams = [client.stream(SERVICE, 'Idle', REFUSE), client.duplex(SERVICE, 'Echo', oneMessage())];
      const others = [{ node: leader.address }, { leader: false }].map((to) =>
        client.stream(SERVICE, 'Idle', REFUSE, to),
      );
      for (const stream of [...streams, ...others]) await stream.next();
      let ended = 0;
      const waits = others.map((stream) => stream.next().finally(() => ended++));
      cutOff(leader);
      await Promise.all(streams.map((stream) => rejects(stream.next(), TERM_ENDED)));
      expect(apps.get(leader.id)!.signals[0]!.reason).to.include(TERM_ENDED);

      await using again = client.stream(SERVICE, 'Idle', REFUSE, { idempotent: true });
      expect(text((await again.next()).value!)).not.to.equal(leader.id);
      await setImmediate();
      expect(ended).to.equal(0);
      await Promise.all([...others.map((stream) => stream.return()), ...waits]);
    });

    for (const cause of ['the term ends', 'it is cut off'])
      it(`sees a stream through a stand-in end when ${cause}`, async () => {
        await using client = through(follower);
        const stream = client.stream(SERVICE, 'Idle', REFUSE);
        expect(text((await stream.next()).value!)).to.equal(follower.id);
        const ended = rejects(stream.next(), TERM_ENDED);
        if (cause === 'the term ends') await leader.transferLeadership();
        else cutOff(follower);
        await ended;
      });

    it('sees a stream end when its group is stopped at the node', async () => {
      await using client = through(follower);
      const stream = client.stream(SERVICE, 'Idle', REFUSE);
      await stream.next();
      await Promise.all([rejects(stream.next(), TERM_ENDED), follower.host.stopGroup('main')]);
    });

    it('gets no stream for the leader from a follower', async () => {
      const connection = await network.client().connect(follower.address);
      const toLeader = { group: leader.host.group('main').id, standIn: false };
      const request = { type: 'invokeStream', service: SERVICE, method: 'Idle', payload: REFUSE, toLeader } as const;
      await rejects(async () => connection.stream(request)[Symbol.asyncIterator]().next(), { code: 'NOT_LEADER' });
      await connection.close();
    });
  });
});
