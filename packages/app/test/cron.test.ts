import { expect } from 'chai';
import { Workers } from '../src/host/workers.js';
import { type CronOptions, defineApp } from '../src/index.js';
import { AppCluster, HOUR, MINUTE } from './support/cluster.js';

const app = defineApp({ name: 'jobs', state: () => ({}), commands: { nothing: () => undefined } });

/** The dates of a job on one day of UTC. */
function runsOn(day: string, pattern: string, options: CronOptions): string[] {
  const workers = new Workers(app);
  workers.cron('job', pattern, () => undefined, options);
  const { cron } = workers.handlers.get('cron job')!;
  const runs: string[] = [];
  const start = Date.parse(day);
  for (let date = cron!.next(start - 1)!; date < start + 24 * HOUR; date = cron!.next(date)!)
    runs.push(new Date(date).toISOString().slice(11, 16));
  return runs;
}

describe('a cron pattern', () => {
  const paris = { timeZone: 'Europe/Paris' };

  it('neither skips nor doubles a run at a change of daylight saving time', () => {
    expect(runsOn('2030-03-31', '30 2,14 * * *', paris)).to.deep.equal(['01:00', '12:30']);
    expect(runsOn('2030-10-27', '30 2,14 * * *', paris)).to.deep.equal(['00:30', '13:30']);
    expect(runsOn('2030-10-27', '30 2-3 * * *', paris)).to.deep.equal(['00:30', '02:30']);
    expect(runsOn('2030-03-31', '*/30 2 * * *', paris)).to.deep.equal(['01:00']);
    expect(runsOn('2030-10-27', '0 */30 2 * * *', paris)).to.deep.equal(['00:00', '00:30']);
    for (const day of ['2030-03-31', '2030-10-27']) {
      expect(runsOn(day, '30 2 * * *', paris)).to.have.lengthOf(1);
      expect(runsOn(day, '0 */2 * * *', paris).filter((time) => time < '02')).to.have.lengthOf(1);
      expect(runsOn(day, '30 * * * *', paris)).to.have.lengthOf(24);
    }
  });

  it("takes an empty time zone as UTC, and not as the machine's", () => {
    const { TZ } = process.env;
    process.env['TZ'] = 'Asia/Tokyo';
    try {
      for (const timeZone of ['', null as never])
        expect(runsOn('2030-01-01', '0 3 * * *', { timeZone })).to.deep.equal(['03:00']);
    } finally {
      if (TZ === undefined) delete process.env['TZ'];
      else process.env['TZ'] = TZ;
    }
  });

  it('without a future date is logged', async () => {
    await using cluster = new AppCluster(app, 1, (node) => node.cron('old', '0 0 0 1 1 * 2020', () => undefined));
    await cluster.start();
    await cluster.until(() => cluster.lines.join().includes('old has no date in the future'), 'the warning');
  });
});

describe('missed runs', () => {
  async function afterAnHour(options: CronOptions) {
    const lags: number[] = [];
    await using cluster = new AppCluster(app, 1, (node, own) =>
      node.cron('job', '* * * * *', () => void lags.push(own.node('n1').replica.report().tasks[0]!.lag), options),
    );
    await cluster.start();
    await cluster.until(async () => (await cluster.client.tasks()).tasks.length === 1, 'the schedule');
    await cluster.stop('n1');
    cluster.skews.set('n1', HOUR);
    await cluster.start();
    await cluster.until(() => lags.at(-1)! < MINUTE, 'the last missed run');
    return { minutes: lags.map((lag) => Math.floor(lag / MINUTE)), log: cluster.lines.join() };
  }

  it('are all made up by default, and their lag is visible', async () => {
    const { minutes, log } = await afterAnHour({});
    expect(minutes).to.deep.equal(Array.from({ length: 60 }, (_, i) => 59 - i));
    expect(log).to.include('job has missed its runs since 2030-01-01T00:01:00.000Z, and makes them up');
  });

  it('are skipped outside of catchUpWindow', async () => {
    const { minutes, log } = await afterAnHour({ catchUpWindow: 3 * MINUTE });
    expect(minutes).to.deep.equal([2, 1, 0]);
    expect(log).to.include('skips those before 2030-01-01T00:57');
    expect(() => runsOn('2030-01-01', '* * * * *', { catchUpWindow: NaN })).to.throw('at least 1000 ms');
  });
});
