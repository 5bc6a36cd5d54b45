import { readFileSync, writeFileSync } from 'node:fs';
import { ClusterVersionError, type ValidationInfo } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type Command, LockApp, type Want } from '../../src/index.js';
import { decodeCommand, encodeCommand, encodeResult, FORMER_QUOTAS } from '../../src/machine/index.js';
import { recoveryCommand } from '../../src/machine/state/recovery.js';
import { sampleWorld } from './support/samples.js';
import { expectType, requestId, sessionId, storedBytes, World } from './support/world.js';

const GOLDEN = new URL('../../../test/machine/fixtures/v5.json', import.meta.url);

const mutex: Want = { kind: 'mutex' };
const semaphore = (permits: number): Want => ({ kind: 'semaphore', permits, weight: 1 });
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

const COMMANDS: readonly Command[] = [
  { type: 'upgrade' },
  {
    type: 'acquireSeparately',
    session: sessionId(1),
    request: requestId(300),
    floor: 3,
    name: 'a',
    want: mutex,
    wait: true,
  },
];

describe('the command upgrade', () => {
  it('ends the former refusals, with which a log without it replays', () => {
    const w = new World();
    for (const n of [1, 2, 3]) w.open(n);
    for (let request = 1; request <= 1_024; request++)
      expectType(w.acquire(1, request, `${request}`, mutex), 'granted');
    const exceeded = { type: 'quotaExceeded', which: 'sessionRequests', limit: 1_024 };
    expect(w.acquire(1, 1_025, 'more', mutex)).to.deep.equal(exceeded);
    w.acquire(2, 1, 's', semaphore(2));
    expect(w.acquire(3, 1, 's', semaphore(3))).to.deep.equal({ type: 'sizeMismatch', size: 2 });

    w.run({ type: 'upgrade' });
    expectType(w.acquire(1, 1_026, 'more', mutex), 'granted');
    expect(w.acquire(3, 1, 's', semaphore(3)), 'a retry').to.deep.equal({ type: 'sizeMismatch', size: 2 });
    expectType(w.acquire(3, 2, 's', semaphore(3)), 'queued');
    w.release(2, 1);
    expect(w.describe('s').object).to.include({ size: 3, holds: 1, waiters: 0 });
  });

  it('raises a former default that a namespace has stored with its own quotas, once', () => {
    const w = new World();
    const set = (namespace: string, sessionRequests: number) =>
      w.run({ type: 'setQuotas', namespace, quotas: { ...FORMER_QUOTAS, sessions: 5, sessionRequests } });
    set('former', 1_024);
    set('own', 100);
    w.run({ type: 'upgrade' });
    set('later', 1_024);
    w.run({ type: 'upgrade' });
    const quotas = ['former', 'own', 'later'].map((name) => w.app.store.namespace(name).quotas);
    expect(quotas).to.deep.equal(
      [65_536, 100, 1_024].map((sessionRequests) => ({ ...FORMER_QUOTAS, sessions: 5, sessionRequests })),
    );
  });

  it('and separate requests are refused below cluster version 11', () => {
    const app = new LockApp();
    const at = (clusterVersion: number) => ({ clusterVersion }) as ValidationInfo;
    for (const payload of COMMANDS.map(encodeCommand)) {
      expect(() => app.validate(payload, at(10))).to.throw(ClusterVersionError);
      expect(() => app.validate(payload)).to.throw(ClusterVersionError);
      expect(() => app.validate(payload, at(11))).not.to.throw();
    }
  });
});

describe('the formats of cluster version 11', () => {
  /** A state in which a session waits behind its own hold, and for another size of a semaphore. */
  function upgraded(recovery?: Uint8Array): World {
    const w = sampleWorld();
    w.run({ type: 'upgrade' });
    if (recovery !== undefined) {
      w.term = 2 ** 40;
      w.app.apply([{ index: ++w.index, term: w.term, time: 0, payload: recovery }]);
    }
    w.open(5);
    for (const request of [1, 2]) w.acquireSeparately(5, request, 'own', mutex);
    for (const request of [3, 4]) w.acquireSeparately(5, request, 'pool', semaphore(request));
    return w;
  }
  const worlds = () => ({
    plain: upgraded(),
    recoveredByOlderBuild: upgraded(Uint8Array.of(0xff)),
    recovered: upgraded(recoveryCommand(Date.UTC(2027, 0)).payload),
  });
  const encoded = () => ({
    commands: COMMANDS.map((command) => hex(encodeCommand(command))),
    result: hex(encodeResult({ type: 'upgraded' })),
    states: Object.values(worlds()).map(({ app }) =>
      hex(Buffer.concat([...(app.snapshot().read() as Iterable<Uint8Array>)])),
    ),
  });
  const golden = () => JSON.parse(readFileSync(GOLDEN, 'utf8')) as ReturnType<typeof encoded>;

  it('are those of the fixture, byte for byte', () => {
    if (process.env.WRITE_GOLDEN !== undefined) writeFileSync(GOLDEN, `${JSON.stringify(encoded(), undefined, 2)}\n`);
    expect(encoded()).to.deep.equal(golden());
    for (const state of golden().states) expect(state).to.match(/^05/);
    expect(golden().commands.map((bytes) => decodeCommand(Buffer.from(bytes, 'hex')))).to.deep.equal(COMMANDS);
  });

  for (const [at, name] of (['plain', 'recoveredByOlderBuild', 'recovered'] as const).entries())
    it(`continue from the stored state ${name} with the same tokens`, async () => {
      const [writer, reader] = [worlds()[name], new World()];
      await reader.app.install(storedBytes(Buffer.from(golden().states[at] ?? '', 'hex'), writer.index, 7));
      [reader.index, reader.term] = [writer.index, writer.term];
      expect(reader.app.store).to.include({ isUpgraded: true, isRecovered: name !== 'plain' });
      for (const w of [writer, reader]) for (const request of [1, 3]) w.release(5, request);
      expect(reader.describe('own').holders.map(({ requests }) => requests)).to.deep.equal([[2]]);
      expect(reader.describe('pool').object).to.include({ size: 4, holds: 1, waiters: 0 });
      expect(reader.app.digest()).to.equal(writer.app.digest());
    });
});
