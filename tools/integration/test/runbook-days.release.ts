import { Random } from '@lolraft/tool-process-kit';
import { describe, it } from 'mocha';
import { type DayName, DAYS, runDay } from './runbooks/days.js';
import { type KindName, KINDS } from './runbooks/kinds.js';
import { Practice } from './runbooks/practice.js';

// LOL_DAYS_SEEDS=N runs all days on each kind, in N orders from LOL_DAYS_SEED on.
// LOL_DAYS='add,lost disk' runs these days on each kind, in this order.
const { LOL_DAYS_SEEDS: SEEDS, LOL_DAYS_SEED: SEED = '1', LOL_DAYS: CHOSEN } = process.env;

const SHORT_SEQUENCES: Record<KindName, readonly DayName[]> = {
  kvs: ['certificates'],
  'kvs with shards': ['remove'],
  lock: ['addresses'],
  app: ['replace'],
  'app with shards': ['lost disk'],
  'app in SQLite': ['lost disk'],
};

function sequence(kind: KindName, seed: number, choose: (random: Random) => readonly DayName[]): void {
  const random = new Random(seed);
  const days = choose(random);
  it(`${kind}, seed ${seed}: ${days.join(', ')}`, async () => {
    const practice = await Practice.create(KINDS[kind], random, days.includes('certificates'));
    const begun = ['start'];
    try {
      await practice.start();
      for (const day of days) await runDay(practice, day, (name) => begun.push(name));
    } catch (error) {
      throw new Error(`in the last of ${begun.join(', ')}: ${String(error)}\n${practice.report()}`, { cause: error });
    } finally {
      await practice.close();
    }
  });
}

describe('the days of an operator', function () {
  this.timeout(1_800_000);
  const all = Object.keys(DAYS) as DayName[];
  for (const [k, kind] of (Object.keys(KINDS) as KindName[]).entries())
    for (let seed = Number(SEED); seed < Number(SEED) + Number(SEEDS ?? 1); seed++)
      sequence(kind, seed, (random) => {
        if (CHOSEN !== undefined) return CHOSEN.split(',') as DayName[];
        if (SEEDS === undefined) return SHORT_SEQUENCES[kind];
        // Each kind gets another order.
        for (let i = 0; i < k; i++) random.shuffled(all);
        return random.shuffled(all);
      });
});
