import { setImmediate } from 'node:timers/promises';
import { expect } from 'chai';
import { defineApp } from '../../src/index.js';
import { TestLog } from '../support/log.js';

let runs = 0;
let kept = { list: [] as string[] };

const app = defineApp({
  name: 'held',
  state: () => ({ list: [] as string[] }),
  commands: {
    add: ({ list }, text: string) => list.push(text),
    hold(state, text: string) {
      runs++;
      kept = state;
      void Promise.resolve().then(() => {
        if (text === 'card 4111') throw new SyntaxError(text);
        if (text === 'use') expect(() => state.list).to.throw();
      });
      return state.list.push(text);
    },
  },
  queries: { list: ({ list }) => list },
});

function begin(text = 'held') {
  runs = 0;
  const log = new TestLog(app).begin();
  const { appliedIndex, maxBytes } = log;
  const slot = { term: 1, index: appliedIndex + 1, appliedIndex, isIdle: true, maxBytes };
  const call = log.prepare('hold', text);
  for (let turn = 0; turn < 2; turn++) expect(log.evaluator.evaluate(call, slot)).to.equal(undefined);
  return { log, slot, call };
}

async function holding(text?: string) {
  const held = begin(text);
  await setImmediate();
  return held;
}

describe('a held command', () => {
  for (const others of [0, 3])
    it(`runs once, and enters the log after ${others} entries that are no writes`, async () => {
      const { log, call } = await holding();
      log.lastIndex += others;
      const entries = [log.evaluate(call), log.evaluate(log.prepare('add', 'next'))];
      // A follower knows only the entries.
      log.replica.modes.changes.evaluator.drop();
      expect([...entries.map((entry) => log.commit(entry)), runs]).to.deep.equal([1, 2, 1]);
    });

  it('leaves no change if its write has left the queue', async () => {
    const { log } = await holding();
    log.call('add', 'next');
    expect(log.query('list')).to.deep.equal(['next']);
  });

  it('gives its entry to no other call with equal bytes', async () => {
    const { log, slot, call } = await holding();
    expect([log.evaluator.evaluate(Uint8Array.from(call), slot), runs]).to.deep.equal([undefined, 2]);
  });

  it('gives its entry to no later term', async () => {
    const { log, slot, call } = await holding();
    expect([log.evaluator.evaluate(call, { ...slot, term: 2 }), runs]).to.deep.equal([undefined, 2]);
  });

  it('fails if its promise uses the state, although that catches the error', async () => {
    const { log, call } = await holding('use');
    expect(() => log.append(call)).to.throw('after its command had ended');
    expect([log.query('list'), runs]).to.deep.equal([[], 1]);
  });

  it('gives the message of a failed promise only to its caller', async () => {
    const { log, call } = await holding('card 4111');
    expect(() => log.append(call)).to.throw('card 4111');
    const stored = Buffer.concat([...log.entries.map(({ payload }) => payload), ...log.responses]);
    expect(stored.toString()).to.include('COMMAND_FAILED').and.not.include('card 4111');
  });

  it('reports a use of the state after its release', async () => {
    const { log, call } = await holding();
    log.append(call);
    expect(() => kept.list).to.throw('after its command had ended');
    expect([...log.machine.runner.lateErrors.keys()]).to.deep.equal(['hold']);
  });

  it('is released although the program has fake timers', async () => {
    const real = { queueMicrotask, setImmediate: globalThis.setImmediate, setTimeout };
    const realTick = Object.getOwnPropertyDescriptor(process, 'nextTick')!;
    const never = (): void => undefined;
    Object.assign(globalThis, { queueMicrotask: never, setImmediate: never, setTimeout: never });
    process.nextTick = never;
    try {
      const { log, call } = await holding();
      expect(log.append(call)).to.equal(1);
    } finally {
      Object.assign(globalThis, real);
      Object.defineProperty(process, 'nextTick', realTick);
    }
  });
});
