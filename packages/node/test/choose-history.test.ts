import { Random } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type ClusterChoice, chooseHistory } from '../src/archive/choose-history.js';
import { listHistories } from '../src/archive/find-history.js';
import type { Point } from '../src/archive/parts.js';
import { type Life, randomHistories, type StoryOptions } from './support/random-histories.js';

const SEEDS = 300;
const LATEST = { index: Infinity, date: Infinity };

/** Undefined if the choice is ambiguous. */
type Choose = (limits: Partial<Point>, choice: ClusterChoice) => { id: string; newer: string[] } | undefined;

/** The checks know only what has really happened, and use no code of the choice. */
async function forEachStory(options: StoryOptions, check: (lives: Life[], choose: Choose) => void): Promise<void> {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { archive, lives } = await randomHistories(new Random(seed), options);
    const histories = await listHistories(archive);
    try {
      check(lives, (limits, choice) => {
        const result = chooseHistory(histories, { ...LATEST, ...limits }, choice);
        return result.type === 'chosen' ? { id: result.history.id, newer: idsOf(result.newer) } : undefined;
      });
    } catch (cause) {
      throw new Error(`seed ${seed} fails`, { cause });
    }
  }
}

const idsOf = (list: readonly { id: string }[]): string[] => list.map(({ id }) => id).sort();
const lastOf = ({ writes }: Life): Point => writes.at(-1)!;
const has = (life: Life, key: keyof Point, value: number): boolean =>
  life.writes[0]![key] <= value && value <= lastOf(life)[key];
const descends = (life: Life | undefined, from: Life): boolean =>
  life !== undefined && (life === from || descends(life.parent, from));

describe('the choice of a history, in random archives', () => {
  it('takes the latest state of a cluster only if just one of its histories was not continued', async () => {
    const outcomes = new Set<boolean>();
    await forEachStory({ hasWrongClocks: true, hasOldBuilds: false }, (lives, choose) => {
      const { name } = lives[0]!;
      const open = lives.filter((life) => life.name === name && !life.isContinued);
      const expected = open.length === 1 ? open[0]!.id : undefined;
      expect(choose({}, { label: { name } })?.id).to.equal(expected);
      expect(choose({}, { cluster: name })?.id).to.equal(expected);
      if (lives.length > 2) outcomes.add(expected === undefined);
    });
    expect(outcomes.size).to.equal(2);
  });

  it('restores each point of a history by its full id', () =>
    forEachStory({ hasWrongClocks: true, hasOldBuilds: true }, (lives, choose) => {
      for (const { id, writes } of lives)
        for (const limits of [{}, ...writes.flatMap(({ index, date }) => [{ index }, { date }])])
          expect(choose(limits, { cluster: id })?.id).to.equal(id);
    }));

  for (const key of ['index', 'date'] as const)
    it(`never guesses between two histories that have the same ${key}`, async () => {
      let shared = 0;
      await forEachStory({ hasWrongClocks: true, hasOldBuilds: false }, (lives, choose) => {
        const { name } = lives[0]!;
        const own = lives.filter((life) => life.name === name);
        for (const { [key]: value } of own.flatMap(({ writes }) => writes)) {
          const holders = idsOf(own.filter((life) => has(life, key, value)));
          const chosen = choose({ [key]: value }, { label: { name } });
          if (chosen !== undefined) expect([chosen.id]).to.deep.equal(holders);
          if (holders.length > 1) shared++;
        }
      });
      expect(shared).to.be.above(0);
    });

  it('finds each date of a cluster whose histories follow each other, also those of older builds', async () => {
    let withOldBuilds = 0;
    await forEachStory({ hasWrongClocks: false, hasOldBuilds: true }, (lives, choose) => {
      const { name } = lives.at(-1)!;
      const follows = (life: Life, previous: Life): boolean =>
        life.parent === previous && lastOf(previous).date < life.writes[0]!.date && (previous.name ?? name) === name;
      if (!lives.slice(1).every((life, i) => follows(life, lives[i]!))) return;
      for (const { id, writes } of lives)
        for (const { date } of writes) expect(choose({ date }, { label: { name } })?.id).to.equal(id);
      if (name !== undefined) expect(choose({}, { label: { name } })?.id).to.equal(lives.at(-1)!.id);
      if (lives.length > 2 && lives[1]!.name === undefined) withOldBuilds++;
    });
    expect(withOldBuilds).to.be.above(0);
  });

  it('names each relative whose later writes it leaves out, but none for an earlier point', async () => {
    let named = 0;
    await forEachStory({ hasWrongClocks: false, hasOldBuilds: false }, (lives, choose) => {
      for (const life of lives) {
        const relatives = lives.filter(({ family, name }) => family === life.family || name === life.name);
        const newer = relatives.filter(
          (each) => !each.isContinued && lastOf(each).date > lastOf(life).date && !descends(each, life),
        );
        expect(choose({}, { cluster: life.id })?.newer).to.deep.equal(idsOf(newer));
        expect(choose({ date: lastOf(life).date }, { cluster: life.id })?.newer).to.deep.equal([]);
        named += newer.length;
      }
    });
    expect(named).to.be.above(0);
  });
});
