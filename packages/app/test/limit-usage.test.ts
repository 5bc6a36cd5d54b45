import { expect } from 'chai';
import { defineApp } from '../src/index.js';
import { limitStatuses } from '../src/machine/limit-usage.js';
import { encodeMessage } from '../src/machine/messages.js';
import { TestLog } from './support/log.js';

const MIB = 2 ** 20;
const TTL = 60_000;

const app = defineApp({
  name: 'growing',
  state: () => ({ a: '', b: '', c: '', d: '', e: '' }),
  idempotency: { ttl: TTL, maxBytes: 10_000 },
  commands: {
    fill: (state, [field, length]: ['a', number]) => void (state[field] = 'x'.repeat(length)),
    nothing: () => undefined,
  },
});

function problems(log: TestLog): string[] {
  return limitStatuses(log.replica.report())
    .filter(({ kind, problem }) => kind === 'limit' && problem !== undefined)
    .map(({ name, isFull }) => `${name} ${isFull ? 'full' : 'near'}`);
}

describe('the usage of limits', () => {
  it('counts only the idempotency keys that have not expired, also without a command', () => {
    const log = new TestLog(app).begin();
    const call = (idempotencyKey: string): unknown => {
      const header = { type: 'call', app: app.name, cluster: app.name, version: 1, name: 'nothing', idempotencyKey };
      return log.append(log.replica.requests.prepare(encodeMessage(header, '')));
    };
    const used = (): number | undefined => log.replica.report().limits?.idempotency?.used;
    const fill = (): void => {
      for (let i = 0; i < 1_000; i++) call(`key ${i}`);
    };
    expect(fill).to.throw().with.property('appCode', 'TOO_MANY_KEYS');
    expect(problems(log)).to.deep.equal(['idempotency full']);
    expect(JSON.stringify(limitStatuses(log.replica.report()))).not.to.include('ttl');
    log.date += TTL;
    expect(used()).to.equal(0);
    log.date -= 1;
    expect(used()).to.equal(log.machine.tasks.results.bytes);
    log.date += 1;
    expect(problems(log)).to.deep.equal([]);
    for (const key of ['x', 'y']) call(key);
    expect(used()).to.equal(log.machine.tasks.results.bytes).and.be.within(1, 1_000);
  });

  it('warns of one large field, and of all fields together', () => {
    const log = new TestLog(app);
    log.maxBytes = 8 * MIB;
    for (const field of ['a', 'b', 'c', 'd']) log.call('fill', [field, 3 * MIB]);
    expect(problems(log)).to.deep.equal([]);
    log.call('fill', ['e', MIB]);
    expect(problems(log)).to.deep.equal(['fields near']);
    log.call('fill', ['e', 3.5 * MIB]);
    expect(problems(log)).to.deep.equal(['fields near', 'field near']);
    log.call('fill', ['e', 4 * MIB - 1_000]);
    expect(problems(log)).to.deep.equal(['fields full', 'field full']);
  });
});
