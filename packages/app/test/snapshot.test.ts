import { expect } from 'chai';
import { defineApp, Table } from '../src/index.js';
import { bytesOf, rejection, stored, TestLog } from './support/log.js';

const app = defineApp({
  name: 'test',
  state: () => ({ count: 0, rows: new Table<string, string>(), empty: new Table() }),
  commands: {
    fill(state, rows: number, { after }) {
      for (let i = 0; i < rows; i++) state.rows.set(`ключ\n\ud800${state.count++}`, `строка\n${i}`);
      after(1, 'fill', 0);
    },
  },
  queries: { size: (state) => state.rows.size },
});

describe('a snapshot', () => {
  it('has the same bytes on a replica that was restored, also after further commands', async () => {
    const log = new TestLog(app);
    log.call('fill', 3_000);
    const restored = await log.restore(app);
    const next = log.prepare('fill', 3_000);
    for (const each of [log, restored]) each.append(next);
    expect(restored.query('size')).to.equal(6_000);
    expect((await restored.snapshot()).equals(await log.snapshot())).to.equal(true);
  });

  it('does not see commands after its view was taken', async () => {
    const log = new TestLog(app);
    log.call('fill', 100);
    const before = await log.snapshot();
    const view = log.machine.snapshot();
    log.call('fill', 100);
    expect(await bytesOf(view.read())).to.deep.equal(before);
  });

  it('comes in small pieces, so that the node can pause between them', async () => {
    const log = new TestLog(app);
    log.call('fill', 20_000);
    const lengths: number[] = [];
    for await (const piece of log.machine.snapshot().read()) lengths.push(piece.length);
    expect(lengths.length).to.be.above(10);
    expect(Math.max(...lengths)).to.be.below(100_000);
  });

  it('that is cut short is refused, and the state stays', async () => {
    const log = new TestLog(app);
    log.call('fill', 5);
    const bytes = await log.snapshot();
    for (const length of [3, 50, bytes.length - 8, bytes.length - 1])
      expect((await rejection(log.machine.install(stored(bytes.subarray(0, length), 1)))).code).to.equal('CORRUPTION');
    expect(log.query('size')).to.equal(5);
  });

  it('of a newer format is refused', async () => {
    const log = new TestLog(app);
    const bytes = await log.snapshot();
    bytes[2] = 6;
    expect((await rejection(log.machine.install(stored(bytes)))).message).to.include('run a newer build');
  });
});
