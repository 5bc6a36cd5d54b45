import { expect } from 'chai';
import { beforeEach, describe, it } from 'mocha';
import {
  AppError,
  ClosedError,
  InvalidArgumentError,
  MethodNotFoundError,
  NotLeaderError,
  OverloadedError,
  type CallContext,
  type DuplexMethod,
  type InvokeItem,
  type InvokeRequest,
  type InvokeStreamRequest,
  type MethodContext,
  type MountedMethod,
  type MountedService,
} from '../../../src/index.js';
import { checkServices } from '../../../src/model/service-description.js';
import { Mounts } from '../../../src/node/calls/mounts.js';

const NAME = 'lol.test.v1.Lock';
const payload = Uint8Array.of(1, 2);

function context(controller = new AbortController()): CallContext {
  const { signal } = controller;
  return { signal, remaining: 5, traceparent: 't', credential: 'c', forwarded: true, remote: 'r' };
}

function service(methods: Record<string, MountedMethod>, maxCalls?: number): MountedService {
  return { name: NAME, methods, ...(maxCalls === undefined ? undefined : { maxCalls }) };
}

const unary = (handle: Extract<MountedMethod, { kind: 'unary' }>['handle']): MountedMethod => ({
  kind: 'unary',
  role: 'write',
  handle,
});
const stream = (handle: Extract<MountedMethod, { kind: 'stream' }>['handle']): MountedMethod => ({
  kind: 'stream',
  role: 'read',
  handle,
});
const invoke = (method: string, name = NAME): InvokeRequest => ({ type: 'invoke', service: name, method, payload });
const watch = (method: string): InvokeStreamRequest => ({ ...invoke(method), type: 'invokeStream' });

async function rejection(promise: Promise<unknown>): Promise<unknown> {
  try {
    await promise;
  } catch (error) {
    return error;
  }
  throw new Error('it was not rejected');
}

/** A method that ends only when its signal aborts. */
function waiting(contexts: MethodContext[]): MountedMethod {
  return unary((_request, input) => {
    contexts.push(input);
    return new Promise((_, reject) => {
      const { signal } = input;
      const onAbort = (): void => reject(new AppError('GIVEN_UP', String(signal.reason), { outcome: 'unknown' }));
      if (signal.aborted) onAbort();
      else signal.addEventListener('abort', onAbort, { once: true });
    });
  });
}

function iterate(mounts: Mounts, method: string, input = context()): AsyncIterator<InvokeItem> {
  return mounts.stream(watch(method), input)[Symbol.asyncIterator]();
}

describe('services of the app', () => {
  it('are called by name, with the call context of the transport', async () => {
    let seen: MethodContext | undefined;
    const echo = unary(async (request, input) => {
      seen = input;
      return request.slice().reverse();
    });
    const mounts = new Mounts([service({ Echo: echo })]);
    expect(await mounts.call(invoke('Echo'), context())).to.deep.equal({ type: 'invoke', value: Uint8Array.of(2, 1) });
    expect([seen?.remaining, seen?.traceparent, seen?.credential, seen?.forwarded, seen?.remote]).to.deep.equal([
      5,
      't',
      'c',
      true,
      'r',
    ]);
  });

  it('are forwarded to the leader if both the method and the host allow it', async () => {
    const requests: unknown[] = [];
    const refuse = unary(async () => {
      throw new NotLeaderError({ id: 'n2', address: 'there' });
    });
    const target = (error: unknown, origin: CallContext | undefined) => {
      if (!(error instanceof NotLeaderError) || origin?.forwarded === true) return undefined;
      return async (request: unknown) => {
        requests.push(request);
        return { type: 'invoke', value: Uint8Array.of(7) } as never;
      };
    };
    const mounts = new Mounts([service({ Keep: { ...refuse, passedOn: true } as MountedMethod, Stay: refuse })], {
      target,
    });
    const own = { ...context(), forwarded: false };
    expect(await mounts.call(invoke('Keep'), own)).to.deep.equal({ type: 'invoke', value: Uint8Array.of(7) });
    expect(requests).to.deep.equal([invoke('Keep')]);
    expect(await rejection(mounts.call(invoke('Keep'), context())), 'not passed on twice').to.be.instanceOf(
      NotLeaderError,
    );
    expect(await rejection(mounts.call(invoke('Stay'), own))).to.be.instanceOf(NotLeaderError);
    expect(requests).to.have.length(1);
  });

  it('are forwarded up to a limit per method, and redirected beyond it', async () => {
    const refuse = () => ({ ...unary(() => Promise.reject(new NotLeaderError(undefined))), passedOn: true });
    const waiting: (() => void)[] = [];
    const target = () => () => new Promise<never>((resolve) => waiting.push(resolve as () => void));
    const mounts = new Mounts([service({ Wait: refuse(), Keep: refuse() })], { target });
    const calls = Array.from({ length: 4_096 }, () => mounts.call(invoke('Wait'), context()));
    calls.push(mounts.call(invoke('Keep'), context()));
    expect(await rejection(mounts.call(invoke('Wait'), context()))).to.be.instanceOf(NotLeaderError);
    expect(waiting).to.have.length(4_097);
    for (const end of waiting.splice(0)) end();
    await Promise.all(calls);
    void mounts.call(invoke('Wait'), context());
    await new Promise(setImmediate);
    expect(waiting).to.have.length(1);
  });

  it('are not found by a wrong name, a wrong kind of method, or a member of Object.prototype', async () => {
    const mounts = new Mounts([
      service({
        Acquire: unary(async () => payload),
        Watch: stream(async function* () {
          yield payload;
        }),
      }),
    ]);
    for (const request of [
      invoke('Release'),
      invoke('Acquire', 'lol.test.v1.Other'),
      invoke('Watch'),
      invoke('constructor'),
      invoke('toString'),
    ])
      expect(await rejection(mounts.call(request, context())), request.method).to.be.instanceOf(MethodNotFoundError);
    for (const method of ['Acquire', 'hasOwnProperty'])
      expect(() => mounts.stream(watch(method), context())).to.throw(MethodNotFoundError);
  });

  it('are refused with an invalid, reserved or duplicate name', () => {
    const handle = { A: unary(async () => payload) };
    const named = (...names: string[]): MountedService[] => names.map((name) => ({ name, methods: handle }));
    for (const names of [['a b'], [''], ['.a'], ['lol.v1.Raft'], ['lol.v2.New'], ['grpc.health.v1.Health'], ['a', 'a']])
      expect(() => new Mounts(named(...names)), names.join()).to.throw(InvalidArgumentError);
    for (const name of ['lol.lock.v1.Lock', 'Lock', 'lolx.v1.A', 'a_b.C1']) checkServices(named(name));
    for (const method of ['', 'a.b', 'a/b', 'x'.repeat(256)])
      expect(() => new Mounts([service({ [method]: handle.A })]), method).to.throw(InvalidArgumentError);
    for (const maxCalls of [0, -1, 1.5, NaN])
      expect(() => new Mounts([service(handle, maxCalls)]), String(maxCalls)).to.throw(InvalidArgumentError);
  });

  it('each limit their concurrent calls and streams, and free a slot when one ends', async () => {
    const contexts: MethodContext[] = [];
    const ticks = stream(async function* () {
      for (;;) yield payload;
    });
    const failing = unary(() => {
      throw new AppError('NO', 'thrown, not rejected');
    });
    const bounded = service({ Acquire: waiting(contexts), Ticks: ticks, Fail: failing }, 2);
    const other: MountedService = { name: 'lol.test.v1.Other', methods: { Echo: unary(async (bytes) => bytes) } };
    const mounts = new Mounts([bounded, other]);
    const controller = new AbortController();
    const first = rejection(mounts.call(invoke('Acquire'), context(controller)));
    const open = iterate(mounts, 'Ticks');
    await open.next();
    expect(await rejection(mounts.call(invoke('Acquire'), context()))).to.be.instanceOf(OverloadedError);
    expect(() => iterate(mounts, 'Ticks')).to.throw(OverloadedError);
    expect(contexts).to.have.length(1);
    await mounts.call(invoke('Echo', other.name), context());
    await open.return?.();
    // A call that fails at once must release its slot each time.
    for (let i = 0; i < 3; i++)
      expect(await rejection(mounts.call(invoke('Fail'), context()))).to.be.instanceOf(AppError);
    controller.abort();
    expect(await first).to.include({ appCode: 'GIVEN_UP' });
    const again = [iterate(mounts, 'Ticks'), iterate(mounts, 'Ticks')];
    for (const each of again) expect((await each.next()).value).to.deep.equal({ type: 'invokeItem', bytes: payload });
  });

  it('free the slot of a stream that ended, failed, or could not start', async () => {
    const mounts = new Mounts([
      service(
        {
          Short: stream(async function* () {
            yield payload;
          }),
          Fail: stream(async function* (): AsyncGenerator<Uint8Array> {
            throw new AppError('NO', 'failed');
          }),
          Throw: stream(() => {
            throw new AppError('NO', 'thrown');
          }),
        },
        1,
      ),
    ]);
    for (let i = 0; i < 3; i++) {
      const short = iterate(mounts, 'Short');
      expect((await short.next()).done).to.equal(false);
      expect((await short.next()).done).to.equal(true);
      expect(await rejection(iterate(mounts, 'Fail').next())).to.be.instanceOf(AppError);
      expect(() => iterate(mounts, 'Throw')).to.throw(AppError);
    }
  });

  it('abort their calls when the node closes, and accept no more', async () => {
    const contexts: MethodContext[] = [];
    let isClosed = 0;
    const hanging = stream(() => ({
      [Symbol.asyncIterator]: () => ({
        next: () => new Promise(() => undefined),
        return: async () => {
          isClosed++;
          return { done: true, value: undefined };
        },
      }),
    }));
    const mounts = new Mounts([service({ Acquire: waiting(contexts), Hang: hanging })]);
    const call = rejection(mounts.call(invoke('Acquire'), context()));
    const source = iterate(mounts, 'Hang');
    void source.next();
    // The stream's `return` does not wait for an item that never comes.
    await source.return?.();
    expect(isClosed).to.equal(1);
    expect(mounts.close()).to.equal(true);
    expect(new Mounts([]).close()).to.equal(false);
    expect(await call).to.include({ appCode: 'GIVEN_UP', message: 'ClosedError: the node is closed' });
    expect(await rejection(mounts.call(invoke('Acquire'), context()))).to.be.instanceOf(ClosedError);
    expect(() => iterate(mounts, 'Hang')).to.throw(ClosedError);
    expect(contexts).to.have.length(1);
  });

  describe('with duplex methods', () => {
    const talk = { type: 'invokeDuplex', service: NAME, method: 'Talk' } as const;
    const ends: unknown[] = [];
    /** Echoes the messages, and records how their stream ended. */
    const echo: DuplexMethod = {
      role: 'write',
      handle: async function* (messages) {
        try {
          yield* messages;
          ends.push('the end');
        } catch (error) {
          ends.push(error);
          throw error;
        }
      },
    };
    const talking = (maxCalls = 9): Mounts => new Mounts([{ ...service({}, maxCalls), duplex: { Talk: echo } }]);
    const silence = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
      yield payload;
      await new Promise(() => undefined);
    };
    beforeEach(() => ends.splice(0));

    it('deliver all messages of the caller', async () => {
      const responses: InvokeItem[] = [];
      const input = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
        for (const byte of [1, 2, 3]) yield Uint8Array.of(byte);
      };
      for await (const response of talking().duplex(talk, input(), context())) responses.push(response);
      expect(responses).to.deep.equal([1, 2, 3].map((byte) => ({ type: 'invokeItem', bytes: Uint8Array.of(byte) })));
      expect(ends).to.deep.equal(['the end']);
    });

    it('find them only for duplex calls, and refuse a duplicate name', async () => {
      const mounts = new Mounts([{ ...service({ Acquire: unary(async () => payload) }), duplex: { Talk: echo } }]);
      expect(await rejection(mounts.call(invoke('Talk'), context()))).to.be.instanceOf(MethodNotFoundError);
      expect(() => mounts.stream(watch('Talk'), context())).to.throw(MethodNotFoundError);
      for (const method of ['Acquire', 'toString'])
        expect(() => mounts.duplex({ ...talk, method }, silence(), context()), method).to.throw(MethodNotFoundError);
      const twice = { ...service({ Talk: unary(async () => payload) }), duplex: { Talk: echo } };
      expect(() => new Mounts([twice])).to.throw(InvalidArgumentError, 'two methods Talk');
      expect(() => new Mounts([{ ...service({}), duplex: { 'a b': echo } }])).to.throw(InvalidArgumentError);
    });

    it('end the wait for a message when the node closes or the caller leaves', async () => {
      const mounts = talking();
      const closed = mounts.duplex(talk, silence(), context())[Symbol.asyncIterator]();
      await closed.next();
      const end = rejection(closed.next());
      mounts.close();
      expect(await end).to.include({ code: 'CLOSED', outcome: 'unknown' });
      expect(ends).to.deep.equal([await end]);

      const controller = new AbortController();
      const left = talking().duplex(talk, silence(), context(controller))[Symbol.asyncIterator]();
      await left.next();
      const gone = rejection(left.next());
      const reason = new Error('it has left');
      controller.abort(reason);
      expect(await gone).to.equal(reason);
    });

    it('count them towards the call limit', async () => {
      const mounts = talking(1);
      const open = mounts.duplex(talk, silence(), context())[Symbol.asyncIterator]();
      await open.next();
      expect(() => mounts.duplex(talk, silence(), context())[Symbol.asyncIterator]()).to.throw(OverloadedError);
      await open.return?.();
      await mounts.duplex(talk, silence(), context())[Symbol.asyncIterator]().next();
    });
  });

  it('see an abort from before they first read the signal', async () => {
    const contexts: MethodContext[] = [];
    const mounts = new Mounts([service({ Acquire: waiting(contexts) })]);
    const controller = new AbortController();
    controller.abort(new Error('left'));
    expect(await rejection(mounts.call(invoke('Acquire'), context(controller)))).to.include({ message: 'Error: left' });
  });
});
