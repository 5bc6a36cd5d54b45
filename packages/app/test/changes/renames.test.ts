import { expect } from 'chai';
import { CallerMigrations } from '../../src/changes/caller-migrations.js';
import { idsOf } from '../../src/declared-migrations.js';
import { contentHashesOf, withOwnNames } from '../../src/renames.js';
import type { MigrationRecord } from '../../src/state/database.js';

/** `a:X` is a migration with the SQL X, `a:` an empty one, and `a` a function. */
function listOf(text: string): MigrationRecord[] {
  return text.split(' ').map((each) => {
    const [name = '', sql] = each.split(':');
    return { name, checksum: sql === '' ? '4f53cda18c2b' : sql };
  });
}

describe('an applied migration', () => {
  for (const [behaviour, applied, own, names] of [
    ['takes the name of a new one with its SQL', 'a:X b:Y', 'c:X d:Y e:Z', 'c d'],
    ['is renamed also if a merge has changed the order', 'a:X b:Y', 'd:Y c:X', 'c d'],
    ['is not renamed by other SQL', 'a:X b:Y', 'c:X d:Z', 'c b'],
    ['is not renamed while the build has it', 'a:X', 'b:X a:X', 'a'],
    ['pairs with the first of equal ones', 'a:X', 'b:X c:X', 'b'],
    ['pairs with none that renames another', 'a:X b:X', 'c:X', 'c b'],
    ['pairs with none that is applied too', 'a:X b:X', 'b:X', 'a b'],
    ['is not renamed if it is a function', 'a', 'b', 'a'],
    ['may change its index to a time if it is empty', '0_a:X 1_b:', '300_a:X 301_b:', '300_a 301_b'],
    ['may change its time to an index if it is empty', '0_a:X 301_b:', '0_a:X 1_b:', '0_a 1_b'],
    ['is not the empty one of another branch', '0_a:X 1_b:', '300_a:X 301_c:', '300_a 1_b'],
    ['is not an empty one that differs only in its time', '0_a:X 301_b:', '300_a:X 302_b:', '300_a 301_b'],
  ] as const)
    it(behaviour, () => {
      const renamed = withOwnNames(listOf(applied), listOf(own));
      expect(renamed.map(({ name }) => name).join(' ')).to.equal(names);
    });
});

describe('a build', () => {
  const hasAll = (own: string, caller: string): boolean =>
    new CallerMigrations(listOf(own), []).hasAll({
      migrations: idsOf(listOf(caller)),
      sqlHash: contentHashesOf(listOf(caller)).at(-1),
    });

  it('has the migrations of a caller with other names for its first ones, in any order', () => {
    for (const caller of ['c:X', 'c:X d:Y', 'd:Y c:X', 'a:X d:Y', 'c:X d:Y 300_e:'])
      expect(hasAll('a:X b:Y 2_e:', caller), caller).to.equal(true);
  });

  it('lacks other SQL, repeated SQL, and the empty migration of another branch', () => {
    for (const caller of ['c:Z', 'c:X d:X', 'c:X d:Y 300_e: f:Z', 'c:X d:Y 300_f:', 'a:X b:Y 3_e:'])
      expect(hasAll('a:X b:Y 2_e:', caller), caller).to.equal(false);
    expect(hasAll('a', 'b')).to.equal(false);
  });

  it('knows the stored names of a caller that sends no hash, but counts each migration once', () => {
    const migrations = new CallerMigrations(listOf('c:X'), listOf('a:X'));
    const results = ['a', 'c', 'b', 'a c'].map((caller) => migrations.hasAll({ migrations: idsOf(listOf(caller)) }));
    expect(results).to.deep.equal([true, true, false, false]);
  });
});
