import { expect } from 'chai';
import { memoryPauses, sqlitePauses } from '../src/migrations/pauses.js';

const OPTIONS = { data: undefined, rounds: 1 };

describe('the pauses of migrations', function () {
  this.timeout(600_000);

  it('are measured for a new column, rewritten rows and an index on SQLite', async () => {
    const { comparisons, figures } = await sqlitePauses(OPTIONS, 4_000);
    expect(comparisons.map(({ what }) => what)).to.deep.equal(
      ['new column', 'all rows rewritten', 'new index'].flatMap((what) => [
        `${what}: queries wait`,
        `${what}: commands wait`,
      ]),
    );
    for (const { what, lol, other } of comparisons) expect(Math.min(lol, other), what).to.be.above(0);
    expect(figures[0]?.lol).to.be.at.least(0);
  });

  it('are measured for rows in memory', async () => {
    const figures = await memoryPauses(OPTIONS, 4_000);
    expect(figures.at(-1)?.what).to.equal('1,000 rows in memory: rows/s');
    for (const { what, lol } of figures) expect(lol, what).to.be.above(0);
  });
});
