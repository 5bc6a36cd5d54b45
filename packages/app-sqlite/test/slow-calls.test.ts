import { expect } from 'chai';
import { defineApp } from 'lolraft';
import { sqlite } from '../src/index.js';
import { ROWS } from './support/app.js';
import { TestReplica } from './support/test-replica.js';

describe('a slow command', () => {
  it('is logged only if it has used the processor', async () => {
    const cpuUsage = process.cpuUsage.bind(process);
    let [now, user] = [performance.now(), 0];
    const wait = () => void (now += 200);
    const work = () => void ([now, user] = [now + 200, user + 200_000]);
    await using test = new TestReplica(defineApp({ name: 'a', state: sqlite(ROWS), commands: { wait, work } }));
    await test.migrate();
    performance.now = () => now;
    process.cpuUsage = (since) => ({ user: user - (since?.user ?? 0), system: 0 });
    try {
      await test.batch(['work', undefined], ['wait', undefined]);
    } finally {
      process.cpuUsage = cpuUsage;
      Reflect.deleteProperty(performance, 'now');
    }
    expect(test.lines.join()).to.include('work at index 4 has blocked this node for 200 ms').and.not.include('wait at');
  });
});
