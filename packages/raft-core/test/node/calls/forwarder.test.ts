import { expect } from 'chai';
import { describe, it } from 'mocha';
import { LeadershipLostError, NotLeaderError, type RaftError, UnavailableError } from '../../../src/model/errors.js';
import { groupId, nodeId } from '../../../src/model/ids.js';
import type { ServiceRequest, ServiceResponse, WriteRequest } from '../../../src/model/service.js';
import { Forwarder } from '../../../src/node/calls/forwarder.js';
import { DEFAULT_HOST_LIMITS } from '../../../src/node/limits.js';
import type { CallContext, CallOptions, ClientConnection, ClientTransport } from '../../../src/ports/transport.js';
import { ManualClock } from '../../support/manual-clock.js';

const group = groupId('main');
const WRITE: WriteRequest = {
  type: 'write',
  group,
  session: 7,
  sequence: 3,
  window: 1,
  payload: new Uint8Array([1, 2]),
};
const RESPONSE: ServiceResponse = { type: 'write', index: 5, value: new Uint8Array([9]) };
const elsewhere = (id = 'b'): NotLeaderError => new NotLeaderError({ id, address: `mem:${id}` });

interface SentRequest {
  readonly address: string;
  readonly request: ServiceRequest;
  readonly options: CallOptions;
  readonly respond: (response: ServiceResponse) => void;
  readonly fail: (error: Error) => void;
}

/** A transport whose connections the test controls. */
class ScriptedTransport implements ClientTransport {
  readonly requests: SentRequest[] = [];
  readonly dials: string[] = [];
  readonly closed: string[] = [];
  /** What a dial waits for, or fails with. */
  dial: Promise<void> = Promise.resolve();
  end: () => void = () => undefined;

  async connect(address: string): Promise<ClientConnection> {
    this.dials.push(address);
    await this.dial;
    let end = (): void => undefined;
    const closed = new Promise<void>((resolve) => (end = resolve));
    this.end = end;
    return {
      call: (request, options = {}) =>
        new Promise((reply, fail) => this.requests.push({ address, request, options, respond: reply, fail })),
      stream: () => {
        throw new Error('unexpected stream');
      },
      closed,
      close: async () => {
        this.closed.push(address);
        end();
      },
    };
  }

  get last(): SentRequest {
    const last = this.requests.at(-1);
    if (last === undefined) throw new Error('no request was sent');
    return last;
  }
}

function setup(limits = {}, timeouts: { connectTimeout?: number } = { connectTimeout: 2_000 }) {
  const clock = new ManualClock();
  const transport = new ScriptedTransport();
  const forwarder = new Forwarder({ transport, ...timeouts }, () => ({ ...DEFAULT_HOST_LIMITS, ...limits }), clock);
  const pass = (options = {}, error: Error = elsewhere(), origin?: CallContext) => {
    const to = forwarder.target(error, origin);
    if (to === undefined) throw new Error('it is not forwarded');
    const end: { value?: unknown; error?: RaftError } = {};
    to(WRITE, options).then(
      (value) => (end.value = value),
      (reason: unknown) => (end.error = reason as RaftError),
    );
    return end;
  };
  return { clock, transport, forwarder, pass };
}

describe('forwarded calls', () => {
  it('wait for a slow dial if they have a deadline, and are sent once', async () => {
    const { clock, transport, pass } = setup({}, {});
    transport.dial = new Promise((resolve) => clock.setTimer(5_000, resolve));
    const [bounded, unbounded] = [pass({ timeout: 10_000 }), pass()];
    transport.dial = new Promise(() => undefined);
    for (let i = 0; i < 6; i++) await clock.advance(1_000);
    expect(transport.requests).to.have.length(1);
    transport.last.respond(RESPONSE);
    await clock.settle();
    expect(bounded.value).to.deep.equal(RESPONSE);
    expect(unbounded.error).to.include({ code: 'UNAVAILABLE', outcome: 'not_applied' });
  });

  it('go to the leader over one connection, and return its responses', async () => {
    const { clock, transport, forwarder, pass } = setup();
    const [one, two] = [pass(), pass()];
    await clock.settle();
    expect(transport.dials).to.deep.equal(['mem:b']);
    expect(transport.requests.map(({ request, options }) => [request, options.forwarded])).to.deep.equal([
      [WRITE, true],
      [WRITE, true],
    ]);
    transport.requests[0]?.respond(RESPONSE);
    const lost = new LeadershipLostError();
    transport.requests[1]?.fail(lost);
    await clock.settle();
    expect(one.value).to.deep.equal(RESPONSE);
    expect(two.error, 'the outcome is preserved').to.equal(lost);
    expect(forwarder.count).to.equal(0);
  });

  it('carry deadline, signal, trace and credential of their caller', async () => {
    const { clock, transport, pass } = setup();
    const controller = new AbortController();
    const origin: CallContext = {
      signal: controller.signal,
      remaining: 400,
      traceparent: 'trace',
      tracestate: 'vendor=1',
      credential: 'secret',
      forwarded: false,
    };
    let dialled = (): void => undefined;
    transport.dial = new Promise((resolve) => (dialled = resolve));
    const end = pass({}, elsewhere(), origin);
    await clock.advance(150);
    dialled();
    await clock.settle();
    expect(transport.last.options).to.include({
      ...{ timeout: 250, traceparent: 'trace', tracestate: 'vendor=1' },
      credential: 'secret',
    });
    controller.abort();
    await clock.settle();
    expect(end.error).to.include({ code: 'ABORTED', outcome: 'unknown' });
    expect(transport.last.options.signal?.aborted).to.equal(true);
  });

  it('are limited to local callers if clients are to be redirected', async () => {
    const clock = new ManualClock();
    const transport = new ScriptedTransport();
    const forwarder = new Forwarder({ transport, clients: false }, () => DEFAULT_HOST_LIMITS, clock);
    expect(forwarder.target(elsewhere(), { forwarded: false } as CallContext)).to.equal(undefined);
    expect(forwarder.target(elsewhere(), { forwarded: false, isLocal: true } as CallContext)).to.not.equal(undefined);
    void forwarder.target(elsewhere(), undefined)?.(WRITE, { credential: 'secret' });
    await clock.settle();
    expect(transport.last.options.credential).to.equal('secret');
    transport.last.respond(RESPONSE);
  });

  it('are not forwarded twice, without a known leader, or after other errors', () => {
    const { forwarder } = setup();
    const origin = { forwarded: true } as CallContext;
    expect(forwarder.target(elsewhere(), origin)).to.equal(undefined);
    expect(forwarder.target(new NotLeaderError(undefined), undefined)).to.equal(undefined);
    expect(forwarder.target(new NotLeaderError({ id: 'b', address: '' }), undefined)).to.equal(undefined);
    expect(forwarder.target(new LeadershipLostError(), undefined)).to.equal(undefined);
  });

  it('are not applied if the dial fails or times out', async () => {
    const { clock, transport, pass } = setup();
    transport.dial = Promise.reject(new UnavailableError('nobody', 'unknown'));
    const refused = pass();
    await clock.settle();
    expect(refused.error).to.include({ code: 'UNAVAILABLE', outcome: 'not_applied' });
    transport.dial = new Promise(() => undefined);
    const [longTimeout, shortTimeout] = [pass(), pass({ timeout: 100 })];
    await clock.settle();
    await clock.advance(100);
    await clock.settle();
    expect(shortTimeout.error).to.include({ code: 'DEADLINE_EXCEEDED', outcome: 'not_applied' });
    await clock.advance(1_900);
    await clock.settle();
    expect(longTimeout.error).to.include({ code: 'UNAVAILABLE', outcome: 'not_applied', retryable: true });
    transport.dial = Promise.resolve();
    const again = pass();
    await clock.settle();
    transport.last.respond(RESPONSE);
    await clock.settle();
    expect(again.value, 'the next one dials anew').to.deep.equal(RESPONSE);
  });

  it('time out with an unknown outcome once sent', async () => {
    const { clock, transport, pass } = setup();
    const end = pass({ timeout: 100 });
    await clock.settle();
    expect(transport.requests).to.have.length(1);
    await clock.advance(100);
    await clock.settle();
    expect(end.error).to.include({ code: 'DEADLINE_EXCEEDED', outcome: 'unknown' });
    const late = pass({ timeout: 0 });
    await clock.settle();
    expect(late.error).to.include({ code: 'DEADLINE_EXCEEDED', outcome: 'not_applied' });
    expect(transport.requests).to.have.length(1);
  });

  it('fail after a grace period if their target has lost leadership', async () => {
    const { clock, transport, forwarder, pass } = setup();
    const [responded, lost] = [pass(), pass()];
    await clock.settle();
    forwarder.leaderChanged(groupId('other'), undefined, 1_000);
    forwarder.leaderChanged(group, undefined, 1_000);
    await clock.advance(900);
    forwarder.leaderChanged(group, nodeId('c'), 1_000);
    transport.requests[0]?.respond(RESPONSE);
    await clock.settle();
    expect(responded.value).to.deep.equal(RESPONSE);
    expect(lost).to.deep.equal({});
    await clock.advance(100);
    await clock.settle();
    expect(lost.error).to.include({ code: 'UNAVAILABLE', outcome: 'unknown', retryable: true });
    expect(transport.last.options.signal?.aborted).to.equal(true);
  });

  it('survive as long as their target is confirmed as the leader again', async () => {
    const { clock, transport, forwarder, pass } = setup();
    const end = pass();
    await clock.settle();
    for (let blinks = 0; blinks < 3; blinks++) {
      forwarder.leaderChanged(group, undefined, 1_000);
      await clock.advance(900);
      forwarder.leaderChanged(group, nodeId('b'), 1_000);
      await clock.advance(900);
    }
    expect(end, 'it is not given up').to.deep.equal({});
    transport.last.respond(RESPONSE);
    await clock.settle();
    expect(end.value).to.deep.equal(RESPONSE);
  });

  it('retire a connection that has gone silent', async () => {
    const { clock, transport, pass } = setup();
    const [shortTimeout, longTimeout] = [pass({ timeout: 100 }), pass()];
    await clock.settle();
    await clock.advance(100);
    await clock.settle();
    expect(shortTimeout.error).to.include({ code: 'DEADLINE_EXCEEDED' });
    pass({ timeout: 100 });
    await clock.settle();
    expect(transport.dials, 'the next call is not sent into the void').to.deep.equal(['mem:b', 'mem:b']);
    expect(transport.closed).to.deep.equal([]);
    transport.requests[1]?.respond(RESPONSE);
    await clock.settle();
    expect(longTimeout.value, 'what is out is waited for').to.deep.equal(RESPONSE);
    expect(transport.closed).to.deep.equal(['mem:b']);
  });

  it('are bounded in number and bytes', async () => {
    for (const limits of [{ maxPendingWrites: 2 }, { maxPendingWriteBytes: 5 }]) {
      const { clock, transport, pass } = setup(limits);
      const [one, , three] = [pass(), pass(), pass()];
      await clock.settle();
      expect(three.error).to.include({ code: 'OVERLOADED', outcome: 'not_applied' });
      transport.requests[0]?.respond(RESPONSE);
      await clock.settle();
      expect(one.value).to.deep.equal(RESPONSE);
      const four = pass();
      await clock.settle();
      expect(four).to.deep.equal({});
      expect(transport.requests).to.have.length(3);
    }
  });

  it('all settle when the node closes, and no connection is left', async () => {
    const { clock, transport, forwarder, pass } = setup();
    const sent = pass();
    await clock.settle();
    transport.dial = new Promise(() => undefined);
    const waiting = pass({}, elsewhere('c'));
    await clock.settle();
    await forwarder.close();
    await clock.settle();
    expect(sent.error).to.include({ code: 'CLOSED', outcome: 'unknown' });
    expect(waiting.error).to.include({ code: 'CLOSED', outcome: 'not_applied' });
    expect(transport.closed).to.deep.equal(['mem:b']);
    const late = pass();
    await clock.settle();
    expect(late.error).to.include({ code: 'CLOSED' });
  });

  it('keep no connection to a removed member, and no closed connection', async () => {
    const { clock, transport, forwarder, pass } = setup();
    pass();
    await clock.settle();
    forwarder.keep(new Set(['mem:b']));
    expect(transport.closed).to.deep.equal([]);
    transport.end();
    await clock.settle();
    pass();
    await clock.settle();
    expect(transport.dials).to.deep.equal(['mem:b', 'mem:b']);
    forwarder.keep(new Set(['mem:c']));
    await clock.settle();
    expect(transport.closed, 'a response may still arrive').to.deep.equal([]);
    transport.last.respond(RESPONSE);
    await clock.settle();
    expect(transport.closed).to.deep.equal(['mem:b']);
  });

  it('fail on a response of the wrong type', async () => {
    const { clock, transport, pass } = setup();
    const end = pass();
    await clock.settle();
    transport.last.respond({ type: 'takeSnapshot', index: 1, size: 1 });
    await clock.settle();
    expect(end.error).to.include({ code: 'INTERNAL', outcome: 'unknown' });
  });
});
