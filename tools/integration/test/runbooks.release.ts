import { Random } from '@lolraft/tool-process-kit';
import { describe, it } from 'mocha';
import { type DayName, DAYS, RELEASE_DAYS } from './runbooks/days.js';
import { KINDS } from './runbooks/kinds.js';
import { REFERENCE } from './runbooks/pages.js';
import { daysFor, runDays } from './runbooks/run-days.js';

// LOL_DAYS_SEEDS=N runs N orders from LOL_DAYS_SEED on, and kills a node after each day.
// LOL_DAYS='replace,lost disk' runs only these days, in this order.
const { LOL_DAYS_SEEDS: SEEDS, LOL_DAYS_SEED: SEED = '1', LOL_DAYS: CHOSEN } = process.env;

describe('the days of an operator', function () {
  this.timeout(1_800_000);
  for (const [k, [name, kind]] of Object.entries(KINDS).entries())
    for (let seed = Number(SEED); seed < Number(SEED) + Number(SEEDS ?? 1); seed++) {
      // Each kind gets another order.
      const random = new Random(seed + k);
      const days = (CHOSEN?.split(',') as DayName[] | undefined) ?? random.shuffled(daysFor(kind));
      // Every block of these pages must run. The system test checks that for the other pages.
      const pages = kind === KINDS.lock && CHOSEN === undefined ? ['lock.md', REFERENCE] : [];
      pages.push(...days.filter((day) => RELEASE_DAYS.includes(day)).map((day) => DAYS[day].page));
      it(`${name}, seed ${seed}: ${days.join(', ')}`, () =>
        runDays(kind, days, { random, pages, crashesDaily: SEEDS !== undefined }));
    }
});
