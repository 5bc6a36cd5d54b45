import { expect } from 'chai';
import { describe, it } from 'mocha';
import { fetchArchivedWrites } from '../src/recovery/archive-service.js';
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

  it('names the groups whose newest backup is damaged, whatever the result of the comparison', () => {
    const damaged = { ...archived, damaged: ['a', 'b'] };
    const at = (lastIndex: number, dropArchived: boolean) =>
      checkArchivedWrites(damaged, { survivors: [{ group: 'g', lastTerm: 5, lastIndex }], dropArchived });
    const warning = /newest backup of 2 groups \(a, b\) is damaged.*or lacks it: see "raftctl archive verify \/a"/;
    expect(at(100, false).join()).to.match(warning);
    expect(at(99, true).join()).to.match(warning).and.include('stay in its history');
    expect(() => at(99, false)).to.throw(warning);
  });

  it('advises to verify the archive before a restore, and before it is given up', () => {
    expect(() => check(5, 99)).to.throw(/"raftctl archive verify \/a" finds the archive intact, and restore/);
    expect(() => checkArchivedWrites({ failure: 'cut short' }, { survivors: [], dropArchived: false })).to.throw(
      /raftctl archive verify.*--drop-archived/,
    );
  });

  it('is read from a host that reports the other groups, if an older one has an equally new reading', async () => {
    const readings = { old: archived, new: { ...archived, hasGroups: true } };
    const call = async (_service: string, _method: string, _request: Uint8Array, { node }: { node: 'old' | 'new' }) =>
      new TextEncoder().encode(JSON.stringify(readings[node]));
    const hosts = Object.keys(readings).map((id) => ({ id, address: id }));
    expect(await fetchArchivedWrites({ call }, hosts as never)).to.deep.equal(readings.new);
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
