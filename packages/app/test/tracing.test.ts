import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import { expect } from 'chai';
import { asReleased } from '../src/define-app.js';
import { defineApp, effect, type Tracer } from '../src/index.js';
import { decodeMessage, encodeMessage } from '../src/machine/messages.js';
import { traceOf, Tracing } from '../src/tracing.js';
import { TestLog } from './support/log.js';

const PARENT = '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01';
const active = new AsyncLocalStorage<string>();
const tracer: Tracer = { current: () => ({}), span: ({ name }, run) => active.run(name, run, () => undefined) };
const plain = defineApp({
  name: 'test',
  state: () => ({}),
  effects: { mail: effect() },
  commands: { send: (_, __, { emit }) => [emit('mail'), active.getStore()] },
});
const traced = defineApp({ ...plain, tracer });

function logWith(app: typeof plain, trace: unknown): TestLog {
  const log = new TestLog(app, 'seed');
  const { header, input } = decodeMessage<object>(log.request('call', 'send'));
  log.append(log.replica.requests.prepare(encodeMessage({ ...header, trace }, input)));
  return log;
}

describe('a trace', () => {
  after(() => active.disable());

  it('is active while its command runs, and affects no digest', () => {
    const [log, other] = [logWith(traced, PARENT), logWith(plain, undefined)];
    expect(String(log.responses.at(-1))).to.include('send');
    expect(log.machine.digest).to.equal(other.machine.digest);
  });

  it('affects neither a result nor a digest in a log of calls', () => {
    expect(logWith(asReleased(traced), PARENT).responses).to.deep.equal(
      logWith(asReleased(plain), undefined).responses,
    );
  });

  it('stays with its task in a snapshot, also for an app that has its tracer by a spread', async () => {
    const { machine } = await logWith(defineApp({ ...traced }), PARENT).restore(plain);
    expect([...machine.tasks.values()].map(({ trace }) => trace)).to.deep.equal([PARENT]);
  });

  it('enters the log only if it is valid, and the app has a tracer', () => {
    const { entries } = logWith(plain, undefined);
    expect(logWith(plain, PARENT).entries).to.deep.equal(entries);
    for (const invalid of [undefined, 'x', [PARENT], `${PARENT} \n`, `${PARENT} ${'a'.repeat(513)}`])
      expect(logWith(traced, invalid).entries).to.deep.equal(entries);
    expect(traceOf({ traceparent: PARENT, tracestate: 'a'.repeat(513) })).to.equal(PARENT);
  });
});

describe('a faulty tracer', () => {
  const fail = (): never => {
    throw new Error('broken');
  };
  const faults: Record<string, Tracer['span']> = {
    throws: fail,
    'runs the work late': (_, run) => process.nextTick(run, fail),
    'runs the work twice, and throws at its end': (_, run) => [fail, fail].forEach(run),
  };
  for (const [fault, span] of Object.entries(faults))
    it(`costs only a warning if it ${fault}`, async () => {
      const tracing = new Tracing({ current: fail, span });
      let runs = 0;
      const result = tracing.span('command', 'send', PARENT, (end) => {
        end();
        return ++runs;
      });
      expect((await once(process, 'warning'))[0]).to.include({ code: 'TRACER_FAILED' });
      expect([result, runs, tracing.current()]).to.deep.equal([1, 1, undefined]);
      expect(() => tracing.span('command', 'send', PARENT, () => JSON.parse('{'))).to.throw(SyntaxError);
    });

  it('is refused if it lacks a method', () => {
    for (const invalid of [null, {}, { current: fail }])
      expect(() => defineApp({ ...plain, tracer: invalid as never })).to.throw('current and span');
  });
});
