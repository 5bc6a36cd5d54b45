import {
  DEFAULT_GROUP,
  MethodNotFoundError,
  type AccessRole,
  type AnyRequest,
  type CallContext,
  type ClusterId,
  type RaftError,
  type ServiceRequest,
} from '@lolraft/raft-core';
import { SERVICE_METHODS } from '@lolraft/raft-wire/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { PeerCertificate } from 'node:tls';
import {
  createToken,
  Gate,
  NodeName,
  ConnectionGuard,
  type AccessPolicy,
  type ChannelSecurity,
} from '../../src/index.js';
import { DEFAULT_NODE_NAME } from '../../src/security/node-name.js';
import { guarded } from '../../src/security/gate.js';

const NODES = new NodeName(DEFAULT_NODE_NAME, 'c'.repeat(32) as ClusterId);
const DAY = 86_400_000;

/** The role that each request needs. Duplicates the source on purpose. */
const NEEDED: Record<AnyRequest['type'], AccessRole> = {
  query: 'read',
  status: 'read',
  watchStatus: 'read',
  write: 'write',
  session: 'write',
  takeSnapshot: 'admin',
  readSnapshot: 'admin',
  changeMembership: 'admin',
  transferLeadership: 'admin',
  raiseClusterVersion: 'admin',
  tune: 'admin',
  invoke: 'admin',
  invokeStream: 'admin',
  invokeDuplex: 'admin',
};
const TYPES = Object.keys(NEEDED) as (keyof typeof NEEDED)[];

const request = (type: string): ServiceRequest =>
  ({ type, group: DEFAULT_GROUP, settings: new Map([['x', 1]]) }) as unknown as ServiceRequest;

function context(credential?: string, forwarded = false): CallContext {
  const signal = new AbortController().signal;
  return { signal, remaining: undefined, traceparent: undefined, credential, forwarded };
}

function shown(names: string, { authorized = true, days = 1 } = {}): ChannelSecurity {
  const time = (at: number): string => new Date(at).toUTCString();
  const certificate = {
    subject: { CN: 'someone' },
    subjectaltname: names,
    valid_from: time(Date.now() - 10 * DAY),
    valid_to: time(Date.now() + days * DAY),
  } as unknown as PeerCertificate;
  return { authorized, problem: 'untrusted', certificate };
}

const EMPTY: AccessPolicy = { tokens: [], certificates: [], anonymous: undefined };

function codeOf(connectionGuard: ConnectionGuard, type: string, input: CallContext): string {
  try {
    connectionGuard.check(request(type), input);
    return 'ok';
  } catch (error) {
    expect((error as RaftError).outcome).to.equal('not_applied');
    expect((error as RaftError).retryable).to.equal(false);
    return (error as RaftError).code;
  }
}

describe('a gate', () => {
  const visit = (policy: AccessPolicy | undefined, security?: ChannelSecurity): ConnectionGuard =>
    new ConnectionGuard(new Gate(policy, NODES), { security }, () => undefined);

  it('covers every request type', () => {
    expect(TYPES.filter((type) => !type.startsWith('invoke')).toSorted()).to.deep.equal(
      Object.keys(SERVICE_METHODS).toSorted(),
    );
  });

  it('allows everything without a policy', () => {
    for (const type of TYPES) expect(codeOf(visit(undefined), type, context()), type).to.equal('ok');
  });

  it('rejects callers without credentials if there is a policy', () => {
    for (const type of TYPES) {
      expect(codeOf(visit(EMPTY), type, context()), type).to.equal('UNAUTHENTICATED');
      expect(codeOf(visit(EMPTY), type, context(undefined, true)), type).to.equal('UNAUTHENTICATED');
    }
  });

  for (const role of ['read', 'write', 'admin'] as const) {
    it(`allows the role ${role} its own requests and those of lower roles`, () => {
      const { token, record } = createToken('t', role, Date.now() + DAY);
      const byToken = visit({ ...EMPTY, tokens: [record] });
      const byName = visit(
        { ...EMPTY, certificates: [{ name: 'URI:app://x', role }] },
        shown('DNS:y, URI:app://x, DNS:z'),
      );
      const anonymous = visit({ ...EMPTY, anonymous: role });
      const rank = ['read', 'write', 'admin'];
      for (const type of TYPES) {
        const expected = rank.indexOf(role) >= rank.indexOf(NEEDED[type]) ? 'ok' : 'PERMISSION_DENIED';
        expect(codeOf(byToken, type, context(token)), type).to.equal(expected);
        expect(codeOf(byName, type, context()), type).to.equal(expected);
        expect(codeOf(anonymous, type, context()), type).to.equal(expected);
      }
    });
  }

  describe('with the certificate of a member', () => {
    const { token, record } = createToken('t', 'read', Infinity);
    const visitAs = (isMember: Gate['isMember'], authorized = true): ConnectionGuard => {
      const gate = Object.assign(new Gate({ ...EMPTY, tokens: [record] }, NODES), { isMember });
      return new ConnectionGuard(
        gate,
        { security: shown('URI:lol://node/n0, URI:lol://node/n1', { authorized }) },
        () => undefined,
      );
    };

    it('allows all its own calls, while it is one', () => {
      const members = new Set(['n1', 'n2']);
      const guard = visitAs((node) => members.has(node));
      for (const type of TYPES) expect(codeOf(guard, type, context()), type).to.equal('ok');
      members.delete('n1');
      for (const type of TYPES)
        expect(codeOf(guard, type, context()), type).to.equal(NEEDED[type] === 'read' ? 'ok' : 'PERMISSION_DENIED');
    });

    it('adds no rights to a token, a forwarded call or an untrusted certificate', () => {
      const always = (): boolean => true;
      const guard = visitAs(always);
      expect(codeOf(guard, 'write', context(token))).to.equal('PERMISSION_DENIED');
      expect(codeOf(guard, 'write', context(token, true))).to.equal('PERMISSION_DENIED');
      expect(codeOf(guard, 'write', context('wrong'))).to.equal('UNAUTHENTICATED');
      expect(codeOf(guard, 'readSnapshot', context(undefined, true))).to.equal('PERMISSION_DENIED');
      expect(codeOf(visitAs(always, false), 'write', context())).to.equal('UNAUTHENTICATED');
    });

    it('lets it try another node while the members are not known', () => {
      expect(() => visitAs(() => undefined).check(request('write'), context()))
        .to.throw()
        .that.includes({ code: 'UNAVAILABLE', outcome: 'not_applied' });
    });
  });

  it('rejects a wrong or expired token, even with a valid certificate', () => {
    const good = createToken('t', 'read', Date.now() + DAY);
    const old = createToken('old', 'read', Date.now());
    const policy = {
      tokens: [good.record, old.record],
      certificates: [{ name: 'URI:app://x', role: 'admin' as const }],
      anonymous: 'admin' as const,
    };
    const connectionGuard = visit(policy, shown('URI:app://x'));
    expect(codeOf(connectionGuard, 'query', context())).to.equal('ok');
    expect(codeOf(connectionGuard, 'query', context(good.token))).to.equal('ok');
    expect(codeOf(connectionGuard, 'write', context(good.token))).to.equal('PERMISSION_DENIED');
    expect(codeOf(connectionGuard, 'query', context(old.token))).to.equal('UNAUTHENTICATED');
    expect(codeOf(connectionGuard, 'query', context(`${good.token}x`))).to.equal('UNAUTHENTICATED');
    expect(codeOf(connectionGuard, 'query', context(''))).to.equal('UNAUTHENTICATED');
  });

  it('checks the expiry of a token on every call', () => {
    const now = Date.now;
    try {
      let time = now();
      Date.now = () => time;
      const { token, record } = createToken('t', 'read', time + 1000);
      const connectionGuard = visit({ ...EMPTY, tokens: [record] });
      expect(codeOf(connectionGuard, 'query', context(token))).to.equal('ok');
      time += 999;
      expect(codeOf(connectionGuard, 'query', context(token))).to.equal('ok');
      time += 1;
      expect(codeOf(connectionGuard, 'query', context(token))).to.equal('UNAUTHENTICATED');
      const certificates = [{ name: 'URI:app://x', role: 'read' as const }];
      const named = visit({ ...EMPTY, certificates }, shown('URI:app://x'));
      expect(codeOf(named, 'query', context())).to.equal('ok');
      time += 2 * DAY;
      expect(codeOf(named, 'query', context())).to.equal('UNAUTHENTICATED');
    } finally {
      Date.now = now;
    }
  });

  it('rejects an untrusted, expired or unlisted certificate', () => {
    const policy = { ...EMPTY, certificates: [{ name: 'URI:app://x', role: 'admin' as const }] };
    for (const security of [
      shown('URI:app://x', { authorized: false }),
      shown('URI:app://x', { days: -1 }),
      shown('URI:app://xy'),
      shown('DNS:app://x'),
      { authorized: true, problem: '', certificate: undefined },
    ])
      expect(codeOf(visit(policy, security), 'query', context())).to.equal('UNAUTHENTICATED');
  });

  it('lets a node only read and forward', () => {
    // The restriction holds even if the policy gives the node a role by mistake.
    const policy = { ...EMPTY, certificates: [{ name: 'URI:lol://node/n2', role: 'admin' as const }] };
    const node = visit(policy, shown('URI:lol://node/n2'));
    const forwardable = new Set(['write', 'session', 'changeMembership', 'transferLeadership']);
    for (const type of TYPES) {
      const isReadOnly = NEEDED[type] === 'read';
      expect(codeOf(node, type, context()), type).to.equal(isReadOnly ? 'ok' : 'PERMISSION_DENIED');
      const ok = isReadOnly || forwardable.has(type);
      expect(codeOf(node, type, context(undefined, true)), type).to.equal(ok ? 'ok' : 'PERMISSION_DENIED');
    }
    const { token, record } = createToken('t', 'read', Infinity);
    const passing = visit({ ...policy, tokens: [record] }, shown('URI:lol://node/n2'));
    expect(codeOf(passing, 'write', context(token, true))).to.equal('PERMISSION_DENIED');
  });

  it('applies a new policy from the next call on', () => {
    const { token, record } = createToken('t', 'write', Infinity);
    const gate = new Gate({ ...EMPTY, tokens: [record] }, NODES);
    const connectionGuard = new ConnectionGuard(gate, { security: undefined }, () => undefined);
    expect(codeOf(connectionGuard, 'write', context(token))).to.equal('ok');
    gate.prepare({ ...EMPTY, tokens: [{ ...record, role: 'read' }] })();
    expect(codeOf(connectionGuard, 'write', context(token))).to.equal('PERMISSION_DENIED');
    expect(() => gate.prepare({ ...EMPTY, tokens: [{ ...record, hash: '' }] })).to.throw('is not valid');
    expect(codeOf(connectionGuard, 'query', context(token))).to.equal('ok');
    gate.prepare(EMPTY)();
    expect(codeOf(connectionGuard, 'query', context(token))).to.equal('UNAUTHENTICATED');
  });

  it('requires the declared role for an app method, and passes an unknown one on only for admin', () => {
    const methods = {
      Look: { kind: 'unary', role: 'read' },
      Take: { kind: 'unary', role: 'write' },
      Watch: { kind: 'stream', role: 'read' },
    } as const;
    const duplex = { Talk: { role: 'read' }, Change: { role: 'write' } } as const;
    const services = [{ name: 'app.v1.App', methods, duplex }];
    const { token, record } = createToken('t', 'read', Infinity);
    const connectionGuard = visit({ ...EMPTY, tokens: [record] });
    const call =
      (type: 'invoke' | 'invokeStream', method: string, service = 'app.v1.App') =>
      () =>
        connectionGuard.check({ type, service, method, payload: new Uint8Array() }, context(token), services);
    expect(call('invoke', 'Look')).not.to.throw();
    expect(call('invokeStream', 'Watch')).not.to.throw();
    expect(call('invoke', 'Take')).to.throw('needs the role write');
    const talk = (method: string) => () =>
      connectionGuard.check({ type: 'invokeDuplex', service: 'app.v1.App', method }, context(token), services);
    expect(talk('Talk')).not.to.throw();
    expect(talk('Change')).to.throw('needs the role write');
    for (const unknown of [talk('Look'), talk('toString'), call('invokeStream', 'Talk')])
      expect(unknown).to.throw('needs the role admin');
    for (const unknown of [
      ...['Talk', 'Watch', 'toString'].map((method) => call('invoke', method)),
      call('invoke', 'Look', 'app.v1.Other'),
    ])
      expect(unknown).to.throw(MethodNotFoundError);
  });

  it('guards every kind of call', async () => {
    const { token, record } = createToken('t', 'read', Infinity);
    const refused: string[] = [];
    const unguarded = (): never => expect.fail('it was let through');
    const handlers = guarded(
      {
        services: [
          {
            name: 'app.v1.App',
            methods: { Change: { kind: 'unary', role: 'write' } },
            duplex: { Change: { role: 'write' } },
          },
        ],
        ...{ onCall: unguarded, onStream: unguarded, onDuplex: unguarded },
        onRefused: (reason) => refused.push(reason),
      },
      visit({ ...EMPTY, tokens: [record] }),
      'somewhere',
    );
    const method = { service: 'app.v1.App', method: 'Change' };
    const nothing = async function* (): AsyncGenerator<Uint8Array> {};
    const payload = new Uint8Array();
    const call = handlers.onCall({ type: 'invoke', ...method, payload }, context(token));
    expect(await call.catch((error: unknown) => error)).to.include({ code: 'PERMISSION_DENIED' });
    expect(() => handlers.onStream({ type: 'invokeStream', ...method, payload }, context(token))).to.throw('role');
    expect(() => handlers.onDuplex?.({ type: 'invokeDuplex', ...method }, nothing(), context(token))).to.throw('role');
    expect(refused).to.have.length(3);
    const unknown = handlers.onCall({ type: 'invoke', ...method, method: 'Other', payload }, context(token));
    expect(await unknown.catch((error: unknown) => error)).to.include({ code: 'METHOD_NOT_FOUND' });
    expect(refused, 'an unknown method is not reported as a refusal').to.have.length(3);
  });

  it('ends both directions of a stream once access is revoked', async () => {
    const { token, record } = createToken('t', 'write', Infinity);
    const gate = new Gate({ ...EMPTY, tokens: [record] }, NODES);
    const connectionGuard = new ConnectionGuard(gate, { security: undefined }, () => undefined);
    const refused: string[] = [];
    const left: string[] = [];
    const received: unknown[] = [];
    async function* endless<T>(name: string, item: T): AsyncGenerator<T> {
      try {
        for (;;) yield item;
      } finally {
        left.push(name);
      }
    }
    const item = { type: 'invokeItem', bytes: new Uint8Array() } as const;
    const handlers = guarded(
      {
        services: [{ name: 'app.v1.App', methods: {}, duplex: { Change: { role: 'write' } } }],
        onCall: () => expect.fail('nobody calls'),
        onStream: () => endless('stream', item),
        async *onDuplex(_request, messages) {
          try {
            for await (const message of messages) {
              received.push(message);
              yield item;
            }
          } catch (error) {
            received.push(error);
            yield* endless('answers', item);
          }
        },
        onRefused: (reason) => refused.push(reason),
      },
      connectionGuard,
      'somewhere',
    );
    const codeOfNext = (items: AsyncIterator<unknown>): Promise<unknown> =>
      items.next().then(
        () => 'ok',
        (error: unknown) => (error as RaftError).code,
      );
    const watched = { type: 'watchStatus', group: DEFAULT_GROUP, interval: 1 } as const;
    const stream = handlers.onStream(watched, context(token))[Symbol.asyncIterator]();
    const talk = { type: 'invokeDuplex', service: 'app.v1.App', method: 'Change' } as const;
    const responses = handlers.onDuplex?.(talk, endless('messages', new Uint8Array()), context(token));
    const duplex = responses?.[Symbol.asyncIterator]() ?? expect.fail('there are no such calls');
    expect([await codeOfNext(stream), await codeOfNext(duplex)]).to.deep.equal(['ok', 'ok']);
    gate.prepare({ ...EMPTY, tokens: [{ ...record, role: 'read' }] })();
    expect([await codeOfNext(stream), await codeOfNext(duplex)]).to.deep.equal(['ok', 'PERMISSION_DENIED']);
    expect(received).to.have.length(2);
    expect(received[1]).to.include({ code: 'PERMISSION_DENIED' });
    gate.prepare(EMPTY)();
    expect(await codeOfNext(stream)).to.equal('UNAUTHENTICATED');
    expect(left.toSorted()).to.deep.equal(['answers', 'messages', 'stream']);
    expect(refused).to.have.length(3);
  });

  it('lets the read role read settings', () => {
    const { token, record } = createToken('t', 'read', Infinity);
    const connectionGuard = visit({ ...EMPTY, tokens: [record] });
    const tune = { type: 'tune', group: DEFAULT_GROUP, settings: new Map() } as const;
    expect(() => connectionGuard.check(tune, context(token))).not.to.throw();
  });

  it('admits a connection once, when it first authenticates', () => {
    const { token, record } = createToken('t', 'read', Infinity);
    const policy = { ...EMPTY, tokens: [record], certificates: [{ name: 'URI:app://x', role: 'read' as const }] };
    const admitted: string[] = [];
    const come = (name: string, gate: Gate, security?: ChannelSecurity): ConnectionGuard => {
      const connectionGuard = new ConnectionGuard(gate, { security }, () => {
        admitted.push(name);
        return undefined;
      });
      connectionGuard.enter();
      return connectionGuard;
    };
    const gate = new Gate(policy, NODES);
    const byToken = come('token', gate);
    come('certificate', gate, shown('URI:app://x'));
    come('untrusted', gate, shown('URI:app://x', { authorized: false }));
    come('open', new Gate(undefined, NODES));
    expect(admitted).to.deep.equal(['certificate', 'open']);
    codeOf(byToken, 'query', context('wrong'));
    codeOf(byToken, 'query', context(token));
    codeOf(byToken, 'query', context(token));
    expect(admitted).to.deep.equal(['certificate', 'open', 'token']);
    const full = new ConnectionGuard(gate, { security: undefined }, () => 'too many');
    expect(() => full.check(request('query'), context(token)))
      .to.throw('too many')
      .with.property('code', 'OVERLOADED');
  });

  it('shows no token in an error', () => {
    const { token, record } = createToken('t', 'read', Date.now() - 1);
    const connectionGuard = visit({ ...EMPTY, tokens: [record] });
    for (const credential of [token, `${token}x`, 'hunter2'])
      try {
        connectionGuard.check(request('query'), context(credential));
        expect.fail('it was let in');
      } catch (error) {
        const { message, stack } = error as Error;
        expect(`${message} ${String(stack)}`)
          .not.to.include(credential)
          .and.not.include(record.hash);
      }
  });
});
