import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type ArchiveCheck, checkArchivedWrites } from '../src/recovery/archived-writes.js';

describe('the archive as a survivor', () => {
  const archived = { location: '/a', history: 'c-0', date: 0, positions: [{ group: 'g', term: 5, index: 100 }] };
  const check = (lastTerm: number, lastIndex: number, more: Partial<ArchiveCheck> = {}): string[] =>
    checkArchivedWrites(archived, { survivors: [{ group: 'g', lastTerm, lastIndex }], dropArchived: false, ...more });

  it('accepts a survivor that has the last archived entry, or was recovered since', () => {
    expect([...check(5, 100), ...check(6, 101), ...check(2 ** 40 + 5, 50)]).to.deep.equal([]);
  });

  it('refuses a shorter log, a longer one of an earlier term, and empty keys', () => {
    for (const refused of [() => check(5, 99), () => check(4, 200), () => check(5, 100, { servesEmpty: true })])
      expect(refused).to.throw(/init --from \/a --cluster c-0.*--drop-archived/);
  });

  it('says that the command for a bucket needs the parameters of its URL', () => {
    const empty = { survivors: [], servesEmpty: true, dropArchived: false };
    expect(() => checkArchivedWrites({ ...archived, location: 's3://b/a' }, empty)).to.throw(
      '--cluster c-0" with the parameters of your URL',
    );
    expect(() => checkArchivedWrites(archived, empty)).to.throw('--cluster c-0" (docs/');
  });

  it('describes five groups, names the others, and says that their backups do not stay', () => {
    const groups = ['g', 'f', 'e', 'd', 'c', 'b', 'a'];
    const many = { ...archived, hasGroups: true, positions: groups.map((group) => ({ group, term: 5, index: 100 })) };
    const survivors = groups.map((group) => ({ group, lastTerm: 5, lastIndex: 99 }));
    const [warning = ''] = checkArchivedWrites(many, { survivors, dropArchived: true });
    expect(warning.match(/up to entry/g)).to.have.length(5);
    expect(warning).to.include('also of a, b.').and.include('newer backups replace those of groups');
  });

  it('names the damaged backups of groups, whatever the result of the comparison', () => {
    const damaged = { ...archived, damaged: ['a/1', 'b/1', 'c/1', 'd/1', 'e/1', 'f/1', 'g/1'] };
    const at = (lastIndex: number, dropArchived: boolean) =>
      checkArchivedWrites(damaged, { survivors: [{ group: 'g', lastTerm: 5, lastIndex }], dropArchived });
    const warning = /damaged backups in \/a were not compared.*a\/1, b\/1, c\/1, d\/1, e\/1, and 2 more/;
    expect(at(100, false).join()).to.match(warning);
    expect(at(99, true).join()).to.match(warning).and.include('stay in its history');
    expect(() => at(99, false)).to.throw(warning);
  });

  it('needs consent if the archive cannot be read', () => {
    const unread = (dropArchived: boolean) =>
      checkArchivedWrites({ failure: 'denied' }, { survivors: [], dropArchived });
    expect(() => unread(false)).to.throw(/not compared.*denied.*--drop-archived/);
    expect(unread(true).join()).to.include('not compared');
  });

  it('only warns with consent, or if nothing is known that it could compare', () => {
    expect(check(5, 99, { dropArchived: true }).join()).to.include('stay in its history c-0');
    for (const reading of [{ unknown: 'an older host' }, { ...archived, positions: undefined }])
      expect(checkArchivedWrites(reading, { survivors: [], dropArchived: false }).join()).to.include('not compared');
  });
});
