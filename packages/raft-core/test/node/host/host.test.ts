import { expect } from 'chai';
import { describe, it } from 'mocha';
import { DEFAULT_CONSENSUS_OPTIONS } from '../../../src/consensus/options.js';
import { InvalidArgumentError, RaftError } from '../../../src/model/errors.js';
import { groupId, nodeId, storeId } from '../../../src/model/ids.js';
import type { PeerMessage } from '../../../src/model/messages.js';
import type { HostOptions } from '../../../src/node/host/host-options.js';
import { RaftHost } from '../../../src/node/host/host.js';
import type { RaftStorage } from '../../../src/ports/storage.js';
import type { Transport } from '../../../src/ports/transport.js';
import { ManualClock } from '../../support/manual-clock.js';
import { peerIdentity, TestTransport } from '../../support/test-transport.js';

const leader = peerIdentity('b');

const emptyDisk: RaftStorage = {
  capabilities: { durable: false },
  load: async () => ({ store: storeId('a'.repeat(32)), identity: undefined, groups: [] }),
  bind: async () => undefined,
  write: async () => undefined,
  read: () => Promise.reject(new Error('nothing was written')),
  removeGroup: async () => undefined,
  close: async () => undefined,
};

/** The options of a follower host, with the overrides in `more`. */
function options(transport: Transport, clock: ManualClock, more: object = {}): HostOptions {
  return {
    id: 'a',
    cluster: { name: 'test', token: '' },
    initial: 'new',
    members: ['a', 'b', 'c'].map((id) => ({ id, address: `mem:${id}` })),
    groups: { main: { app: { apply: () => [], query: () => new Uint8Array(0), install: () => undefined } } },
    transport,
    storage: emptyDisk,
    clock,
    ...more,
  };
}

/** A transport that accepts only addresses of one form. */
class PickyTransport extends TestTransport {
  checkAddress(address: string): void {
    if (!address.startsWith('mem:')) throw new InvalidArgumentError(`did you mean mem:${address}?`);
  }
}

/** A follower that has just received a message from its leader `b`. */
async function follower(transport = new TestTransport()) {
  const clock = new ManualClock();
  const host = await RaftHost.start(options(transport, clock));
  const group = host.group('main');
  transport.handlers?.onPeerUp(leader);
  const receive = (): void => {
    const heartbeat: PeerMessage = { type: 'heartbeat', term: 1, commit: 0, round: 1 };
    transport.handlers?.onMessages(leader, [{ group: group.id, message: heartbeat }]);
  };
  receive();
  await clock.settle();
  expect(group.status()).to.include({ role: 'follower', leader: 'b' });
  const requested = (): string[] =>
    transport.sent.filter(({ message }) => message.type === 'preVoteRequest').map(({ to }) => to);
  return { clock, transport, host, group, receive, requested };
}

describe('the role that a request needs', () => {
  it('is at least that of its type, and for a command at least what the app requires', async () => {
    const transport = new TestTransport();
    const app = {
      ...{ apply: () => [], query: () => new Uint8Array(0), install: () => undefined },
      roleOfCommand: ([first]: Uint8Array) => {
        if (first === undefined) throw new RangeError('it is empty');
        return (['read', 'write', 'admin'] as const)[first]!;
      },
    };
    const host = await RaftHost.start(options(transport, new ManualClock(), { groups: { main: { app } } }));
    const requested = (group: string, ...payload: number[]): string | undefined =>
      transport.handlers?.roleOf?.({
        ...{ type: 'write', session: 0, sequence: 0, window: 0 },
        ...{ group: groupId(group), payload: Uint8Array.from(payload) },
      });
    expect([0, 1, 2].map((first) => requested('main', first))).to.deep.equal(['write', 'write', 'admin']);
    // The call itself says that there is no such group.
    expect(requested('other', 2)).to.equal('write');
    expect(() => requested('main'))
      .to.throw(RaftError, 'it is empty')
      .that.includes({ code: 'INVALID_ARGUMENT' });
    expect(transport.handlers?.roleOf?.({ type: 'takeSnapshot', group: groupId('main') })).to.equal('admin');
    await host.close();
  });
});

describe('a host', () => {
  it('resets its timer when the connection to the leader closes, without any other input', async () => {
    const { clock, transport, host, requested } = await follower();
    transport.handlers?.onPeerDown(leader, 'the connection broke');
    await clock.settle();
    await clock.advance(DEFAULT_CONSENSUS_OPTIONS.closedConnectionSpread);
    expect(requested()).to.deep.equal(['b', 'c']);
    await host.close();
    expect(clock.timers, 'a closed host waits for nothing').to.equal(0);
  });

  it('notifies a companion host that a group has stopped', async () => {
    const transport = new TestTransport();
    const clock = new ManualClock();
    const host = await RaftHost.start(options(transport, clock, { consensus: { rest: true } }));
    const group = host.group('main');
    const from = { ...leader, rests: true };
    transport.handlers?.onPeerUp(from);
    const heartbeat: PeerMessage = { type: 'heartbeat', term: 1, commit: 0, round: 1, rest: 0 };
    transport.handlers?.onMessages(from, [{ group: group.id, message: heartbeat }]);
    await clock.settle();
    expect(transport.sent.at(-1)?.message).to.include({ type: 'heartbeatReply', rests: 0 });
    await host.stopGroup('main');
    transport.sent.length = 0;
    await clock.advance(2 * DEFAULT_CONSENSUS_OPTIONS.heartbeatInterval);
    const beats = transport.sent.flatMap(({ message }) => (message.type === 'hostBeat' ? message.awake : []));
    expect(beats).to.deep.equal(['main']);
    await host.close();
  });

  it('J3: processes received messages before it checks a timeout', async () => {
    const { clock, host, group, receive, requested } = await follower();
    const { deadline } = group;
    // The message is pending when the timer fires, and is processed in the same turn.
    setImmediate(receive);
    await clock.advance(deadline - clock.now());
    expect(clock.now()).to.equal(deadline);
    expect(requested()).to.deep.equal([]);
    await clock.advance(group.deadline - clock.now());
    expect(requested(), 'the next silence is one').to.deep.equal(['b', 'c']);
    await host.close();
  });

  it('refuses a misspelt option with a suggestion, and closes its resources', async () => {
    const start = async (more: object): Promise<unknown> =>
      RaftHost.start(options(new TestTransport(), new ManualClock(), more)).catch((error: unknown) => String(error));
    expect(await start({ storage: undefined, initial: undefined })).to.include('a node needs initial, storage');
    expect(await start({ snapshot: {} })).to.include('a node has no option "snapshot": did you mean snapshots?');
    expect(await start({ consensus: { electionTimeout: 5 } })).to.include('did you mean electionTimeoutMin?');
    expect(await start({ limits: { maxPendingWrite: 5 } })).to.include('did you mean maxPendingWrites?');
    expect(await start({ compaction: { entrys: 5 } })).to.include('did you mean entries?');
    expect(await start({ groups: { main: { app: { apply: () => [] } } } })).to.include('has no method query');
  });

  it('refuses to bootstrap with an invalid peer address, but does not check its own', async () => {
    const start = (own: string, other: string): Promise<unknown> => {
      const members = [
        { id: 'a', address: own },
        { id: 'b', address: other },
      ];
      return RaftHost.start(options(new PickyTransport(), new ManualClock(), { members })).then(
        (host) => host.close(),
        (error: unknown) => String(error),
      );
    };
    expect(await start('mem:a', 'b')).to.include('did you mean mem:b?');
    expect(await start('a', 'mem:b')).to.equal(undefined);
  });

  it('refuses to add a member with an invalid address, which would use up its id', async () => {
    const { clock, host, group } = await follower(new PickyTransport());
    const by = { id: nodeId('d'), address: 'd' };
    for (const change of [
      { type: 'add', role: 'voter', ...by },
      { type: 'replace', id: nodeId('b'), by },
      { type: 'move', id: nodeId('b'), address: 'd' },
    ] as const) {
      const refused: unknown = await group.changeMembership([change]).catch((error: unknown) => error);
      expect(refused, change.type).to.be.an.instanceOf(InvalidArgumentError);
    }
    await clock.settle();
    await host.close();
  });
});
