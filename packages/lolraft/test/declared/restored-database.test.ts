import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { RestoredDatabase } from '../../src/declared-app/restored-database.js';

function state(...pieces: string[]): { read(): AsyncIterable<Uint8Array> } {
  return {
    async *read() {
      for (const piece of pieces) yield Buffer.from(piece);
    },
  };
}

describe('the database of a restore', () => {
  let [folder, draft] = ['', ''];
  let restored: RestoredDatabase;
  const create = (): RestoredDatabase =>
    new RestoredDatabase({ state: path.join(folder, 'state'), scratch: (name) => path.join(folder, 'scratch', name) });
  const files = (): string[] =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.db'));
  const closeAndMove = async (file: string): Promise<boolean> => {
    writeFileSync(file, 'rows');
    return true;
  };

  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-restored-'));
    draft = path.join(folder, 'draft.db');
    restored = create();
    await restored.keep({ closeAndMove }, state('ab', 'c'));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  it('goes once to a snapshot with the same bytes, also after the folder of the restore is deleted', async () => {
    await restored.moveToState();
    rmSync(path.join(folder, 'scratch'), { recursive: true });
    expect(await restored.take(state('a', 'bc'), draft)).to.equal(true);
    expect(readFileSync(draft, 'utf8')).to.equal('rows');
    expect(await restored.take(state('a', 'bc'), draft)).to.equal(false);
    expect(files()).to.deep.equal(['draft.db']);
  });

  for (const other of ['abd', 'ab', 'abcd'])
    it(`is deleted for another snapshot: ${other}`, async () => {
      expect(await restored.take(state(other), draft)).to.equal(false);
      expect(files()).to.deep.equal([]);
    });

  it('is not used by a later process, whose start deletes it', async () => {
    await restored.moveToState();
    const later = create();
    expect(await later.take(state('abc'), draft)).to.equal(false);
    expect(files()).to.have.length(1);
    await later.moveToState();
    expect(files()).to.deep.equal([]);
  });

  it('is not missed after a refusal has deleted it', async () => {
    rmSync(path.join(folder, 'scratch'), { recursive: true });
    expect(await restored.take(state('abc'), draft)).to.equal(false);
  });

  for (const [pieces, expected] of [
    [Infinity, 1],
    [1, 2],
  ] as const)
    it(`is kept after ${expected} reads of the backup, if its trial reads ${pieces} pieces`, async () => {
      let [reads, count] = [0, 0];
      const read = (): AsyncIterable<Uint8Array> => {
        reads++;
        return state('x', 'yz').read();
      };
      const backup = restored.summed({ index: 1, term: 1, time: 0, read });
      for await (const _ of backup.read()) if (++count === pieces) break;
      await restored.keep({ closeAndMove }, backup);
      expect(reads).to.equal(expected);
      expect(await restored.take(state('xyz'), draft)).to.equal(true);
    });

  it('is not that of an earlier backup, if the next one leaves none', async () => {
    await restored.keep({ closeAndMove: async () => false }, state('xyz'));
    expect(await restored.take(state('xyz'), draft)).to.equal(false);
    expect(files()).to.deep.equal([]);
  });
});
