import { expect } from 'chai';
import { describe, it } from 'mocha';
import { MANUAL, REFERENCE } from '../src/contents.js';
import { readPackages } from '../src/pages/packages.js';
import { filesOf } from '../src/pages/sidebar.js';
import { Repository } from '../src/repository.js';

/** The pages and headings that messages and alerts of this build or of a released one name. */
const PRINTED = {
  'background.md': [],
  'bugs.md': [],
  'comparison.md': [],
  'deploying.md': [],
  'kvs-storage.md': ['Damage'],
  'membership.md': [],
  'process.md': [],
  'security.md': [],
  'sharding.md': [],
  'sqlite.md': ['Files and failures', 'Bundle the server'],
  'upgrade.md': [],
  'reference/recipes.md': ['Uploads'],
  'runbooks/backup-and-restore.md': [],
  'runbooks/damaged-directory.md': ['More than one', 'A second cluster'],
  'runbooks/losing-a-majority.md': ['Excluded hosts', 'A second map'],
  'runbooks/replacing-a-dead-node.md': [],
};

const countWords = (text: string): number => text.match(/\S+/g)?.length ?? 0;

describe('the docs', () => {
  const repository = new Repository();
  const read = (...files: string[]): string => files.map((file) => repository.read(file)).join('\n');
  const manual = filesOf(MANUAL);

  it('have a manual of under 25,000 words, without its runbooks', () => {
    const chapters = manual.filter((file) => !file.startsWith('docs/runbooks/'));
    expect(countWords(read(...chapters))).to.be.below(25_000);
  });

  it('name class apps and keyedApp only in the reference', () => {
    expect(manual.filter((file) => /class[\s-]app|keyedApp/i.test(read(file)))).to.deep.equal([]);
  });

  it('offer no choice of a log, in the manual or the reference', () => {
    const pages = ['README.md', 'llms.txt', ...manual, ...Object.values(REFERENCE).flatMap(Object.keys)];
    const current = pages.filter(
      (file) => file !== 'CHANGELOG.md' && !file.startsWith('tools/') && /\.(md|txt)$/.test(file),
    );
    expect(current.filter((file) => /replicate: '/.test(read(file)))).to.deep.equal([]);
  });

  it('keep the pages and headings that messages name', () => {
    for (const [page, headings] of Object.entries(PRINTED))
      expect(read(`docs/${page}`).split('\n')).to.include.members(headings.map((heading) => `## ${heading}`));
  });

  it('have a README with at most 14 links', () => {
    expect(read('README.md').match(/\]\(/g)).to.have.length.at.most(14);
  });

  it('have a short README for each package, which links to the book', () => {
    for (const { folder } of readPackages(repository.root)) {
      const text = read(`${folder}/README.md`);
      expect(countWords(text), folder).to.be.at.most(300);
      expect(text, folder).to.include('](../../docs/').and.include('```');
    }
  });

  it('begin the changelog with the steps of an upgrade', () => {
    const [, steps = ''] = read('CHANGELOG.md').split(/^## /m);
    expect(steps).to.match(/^Upgrading\n/);
  });
});
