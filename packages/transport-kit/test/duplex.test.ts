import {
  AppError,
  ProtocolError,
  type InvokeDuplexRequest,
  type InvokeItem,
  type TransportHandlers,
} from '@lolraft/raft-core';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { Inbox } from '../src/streams/inbox.js';
import { Pump } from '../src/streams/pump.js';
import { linked } from './support/linked.js';

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
const failureOf = async (promise: Promise<unknown>): Promise<unknown> =>
  promise.then(
    () => expect.fail('it succeeded'),
    (error: unknown) => error,
  );

describe('an inbox', () => {
  function inbox(window: number): { box: Inbox<number>; granted: number[]; freed: () => number } {
    const granted: number[] = [];
    let freed = 0;
    const grant = (credit: number): void => void granted.push(credit);
    return { box: new Inbox({ window, grant, onFreed: (credit) => (freed += credit) }), granted, freed: () => freed };
  }

  it('yields messages in order, and returns credit only for those that were read', async () => {
    const { box, granted, freed } = inbox(10);
    for (let i = 1; i <= 5; i++) box.push(i, 2);
    await turn();
    expect([granted, freed()]).to.deep.equal([[], 0]);
    for (let i = 1; i <= 5; i++) expect((await box.next()).value).to.equal(i);
    // Credit is returned once half of the window has been read.
    expect([granted, freed()]).to.deep.equal([[6], 10]);
  });

  it('accepts one message of any size beyond the credit, but no second one', async () => {
    const { box, granted } = inbox(10);
    box.push(1, 9);
    box.push(2, 1000);
    expect(() => box.push(3, 0)).to.throw(ProtocolError);
    await box.next();
    await box.next();
    expect(granted).to.deep.equal([9, 1000]);
    box.push(3, 1);
  });

  it('throws the error of the sender after earlier messages, but at once if the call has failed', async () => {
    for (const isOver of [false, true]) {
      const { box, freed } = inbox(10);
      box.push(1, 1);
      const error = new Error('the end');
      if (isOver) box.fail(error);
      else box.finish(error);
      if (!isOver) expect((await box.next()).value).to.equal(1);
      expect(await failureOf(box.next())).to.equal(error);
      expect((await box.next()).done).to.equal(true);
      expect(freed()).to.equal(1);
    }
    const { box } = inbox(10);
    const reads = [box.next(), box.next()];
    box.fail(new Error('gone'));
    expect(await failureOf(reads[0] ?? Promise.resolve())).to.include({ message: 'gone' });
    expect((await reads[1])?.done).to.equal(true);
  });

  it('buffers nothing after its reader has stopped', async () => {
    const { box, granted, freed } = inbox(10);
    box.push(1, 5);
    await box.return();
    expect(freed()).to.equal(5);
    box.push(2, 5);
    expect([granted, freed()]).to.deep.equal([[], 10]);
    expect((await box.next()).done).to.equal(true);
  });
});

describe('a pump', () => {
  function pump(): { pump: Pump<number>; out: number[]; state: { room: boolean; asked: number; returned: number } } {
    const out: number[] = [];
    const state = { room: true, asked: 0, returned: 0 };
    const put = (value: number): number => {
      out.push(value);
      return 2;
    };
    return { pump: new Pump({ hasCapacity: () => state.room, put }), out, state };
  }
  const source = (state: { asked: number; returned: number }, end = Infinity): AsyncIterable<number> => ({
    [Symbol.asyncIterator]: () => ({
      next: async () => (++state.asked > end ? { done: true, value: undefined } : { done: false, value: state.asked }),
      return: async () => {
        state.returned++;
        return { done: true, value: undefined };
      },
    }),
  });

  it('pulls no more than credit and capacity allow', async () => {
    const { pump: one, out, state } = pump();
    const run = one.run(() => source(state));
    await turn();
    expect(state.asked).to.equal(0);
    one.grant(5);
    await turn();
    expect(out).to.deep.equal([1, 2, 3]);
    one.grant(1);
    await turn();
    expect(state.asked, 'it owes one').to.equal(3);
    state.room = false;
    one.grant(4);
    await turn();
    expect(state.asked, 'there is no capacity').to.equal(3);
    state.room = true;
    one.wake();
    await turn();
    expect(out).to.deep.equal([1, 2, 3, 4, 5]);
    await one.stop();
    expect([await run, state.returned]).to.deep.equal([false, 1]);
  });

  it('reports whether its source has ended, and does not open it after a stop', async () => {
    const { pump: ended, out, state } = pump();
    ended.grant(100);
    expect(await ended.run(() => source(state, 3))).to.equal(true);
    await ended.stop();
    expect([out, state.returned]).to.deep.equal([[1, 2, 3], 0]);
    const { pump: stopped } = pump();
    await stopped.stop();
    expect(await stopped.run(() => expect.fail('it was asked'))).to.equal(false);
  });
});

describe('a duplex call', () => {
  type OnDuplex = NonNullable<TransportHandlers['onDuplex']>;
  const TALK: InvokeDuplexRequest = { type: 'invokeDuplex', service: 'lol.test.v1.Chat', method: 'Talk' };
  const closing: (() => Promise<void>)[] = [];
  afterEach(async () => {
    for (const close of closing.splice(0)) await close();
  });

  function call(
    onDuplex: OnDuplex,
    messages: AsyncIterable<Uint8Array>,
    ...rest: [Parameters<typeof linked>[1]?, Parameters<typeof linked>[2]?]
  ): { answers: AsyncIterator<InvokeItem>; frames: () => number } {
    const { client, frames } = linked({ onDuplex }, ...rest);
    closing.push(() => client.close());
    return { answers: client.duplex(TALK, messages)[Symbol.asyncIterator](), frames };
  }
  const item = (...bytes: number[]): InvokeItem => ({ type: 'invokeItem', bytes: Uint8Array.from(bytes) });
  const turns = async (count = 10): Promise<void> => {
    for (let i = 0; i < count; i++) await turn();
  };

  /** Messages that all reuse one buffer. */
  async function* reusing(count: number): AsyncGenerator<Uint8Array, void, undefined> {
    const memory = new Uint8Array(1);
    for (let i = 0; i < count; i++) yield memory.fill(i);
  }

  it('copies the messages that it queues, on both sides', async () => {
    const received: (number | undefined)[] = [];
    const { answers } = call(async function* (_request, messages) {
      for await (const [byte] of messages) received.push(byte);
      for await (const bytes of reusing(5)) yield { type: 'invokeItem', bytes };
    }, reusing(5));
    for (let i = 0; i < 5; i++) expect((await answers.next()).value).to.deep.equal(item(i));
    expect(received).to.deep.equal([0, 1, 2, 3, 4]);
  });

  it('delivers an error after earlier responses, however late they are read', async () => {
    const { answers } = call(async function* () {
      for (let i = 0; i < 3; i++) yield item(i);
      throw new AppError('CLOSED', 'the room is closed');
    }, reusing(0));
    await turns();
    for (let i = 0; i < 3; i++) expect((await answers.next()).value).to.deep.equal(item(i));
    expect(await failureOf(answers.next())).to.be.instanceOf(AppError);
    expect((await answers.next()).done).to.equal(true);
  });

  it('ends on both sides when its reader stops', async () => {
    const ends: unknown[] = [];
    let returned = 0;
    const silent: AsyncIterableIterator<Uint8Array> = {
      [Symbol.asyncIterator]: () => silent,
      next: () => new Promise(() => undefined),
      return: async () => {
        returned++;
        return { done: true, value: undefined };
      },
    };
    const { answers } = call(async function* (_request, messages, { signal }) {
      yield item(1);
      try {
        for await (const _ of messages);
      } catch (error) {
        ends.push(error, signal.aborted);
      }
    }, silent);
    await answers.next();
    await turns();
    await answers.return?.();
    await turns();
    expect(returned).to.equal(1);
    expect(ends[0]).to.include({ code: 'ABORTED' });
    expect(ends[1]).to.equal(true);
  });

  it('ends normally if closing its request source fails', async () => {
    const stuck: AsyncIterableIterator<Uint8Array> = {
      [Symbol.asyncIterator]: () => stuck,
      next: () => new Promise(() => undefined),
      return: () => Promise.reject(new Error('it cannot be closed')),
    };
    const { answers } = call(async function* () {
      yield item(1);
      yield item(2);
    }, stuck);
    await answers.next();
    await turns();
    await answers.return?.();
    // An unhandled rejection would fail this test.
    await turns();
    expect((await answers.next()).done).to.equal(true);
  });

  it('fails if unread input exceeds the limit of the connection', async () => {
    const large = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
      for (let i = 0; i < 3; i++) yield new Uint8Array(1000);
      await new Promise(() => undefined);
    };
    const deaf: OnDuplex = async function* (_request, _messages, { signal }) {
      yield item(1);
      await new Promise((resolve) => signal.addEventListener('abort', resolve));
    };
    const { answers } = call(deaf, large(), { maxCallBytes: 2500 });
    await answers.next();
    expect(await failureOf(answers.next())).to.include({ code: 'OVERLOADED', outcome: 'unknown' });
  });

  it('is not sent to a node without duplex support', async () => {
    const { answers, frames } = call(() => expect.fail('it was called'), reusing(1), {}, {});
    expect(await failureOf(answers.next())).to.include({ code: 'METHOD_NOT_FOUND', outcome: 'not_applied' });
    await turns();
    expect(frames()).to.equal(0);
  });
});
