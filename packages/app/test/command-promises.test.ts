import { EventEmitter, once } from 'node:events';
import { expect } from 'chai';
import { CommandPromises } from '../src/machine/command-promises.js';

const error = new Error('the collector is down');
const send = (): Promise<never> => Promise.reject(error);

async function failureOf(work: () => Promise<unknown>): Promise<unknown> {
  const promises = new CommandPromises(() => undefined);
  promises.run(() => void work(), false);
  return (await promises.outcome)?.error;
}

async function* sending(): AsyncGenerator {
  yield await send();
}

const HANDLERS: Record<string, () => Promise<unknown>> = {
  'Promise.all': () => Promise.all([send(), send()]),
  'Promise.any': () => Promise.any([send(), send()]),
  'Promise.race': () => Promise.race([send(), send()]),
  'Promise.allSettled': () => Promise.allSettled([send()]).then(send),
  'await using': async () => {
    await using _span = { [Symbol.asyncDispose]: send };
  },
  'an async generator': async () => {
    for await (const _ of sending());
  },
  'yield*': () =>
    (async function* () {
      yield* sending();
    })().next(),
  'events.once': () => {
    const emitter = new EventEmitter();
    const event = once(emitter, 'sent');
    emitter.emit('error', error);
    return event;
  },
};

describe('a rejection in a command', () => {
  for (const [title, work] of Object.entries(HANDLERS))
    it(`fails it only if it is dropped behind ${title}`, async () => {
      expect(await failureOf(() => work().catch(() => undefined))).to.equal(undefined);
      expect(await failureOf(work)).to.be.an.instanceOf(Error);
    });

  it('fails it if it is dropped, and for await catches the same error from another promise', async () => {
    const older = send();
    await older.catch(() => undefined);
    const iterate = async (): Promise<void> => {
      // eslint-disable-next-line @typescript-eslint/await-thenable -- V8 hides the handler only for a plain array.
      for await (const _ of [older]);
    };
    const work = (): Promise<void> => {
      void send();
      return iterate().catch(() => undefined);
    };
    expect(await failureOf(work)).to.equal(error);
  });
});
