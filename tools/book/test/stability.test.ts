import path from 'node:path';
import { publishedFolders, readManifest } from '@lolraft/tool-bootstrap/projects.mjs';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { readStability, STABILITY } from '../src/api/stability.js';
import { Repository } from '../src/repository.js';

function entriesOf(folder: string): string[] {
  const { name, exports = {} } = readManifest(folder);
  return Object.keys(exports).map((subpath) => path.posix.join(name, subpath));
}

describe(STABILITY, () => {
  const classified = readStability(new Repository());

  it('lists each entry of each published package once, unless its name says that it is internal', () => {
    const entries = publishedFolders().flatMap(entriesOf);
    expect(classified.map(({ name }) => name).sort()).to.deep.equal(
      entries.filter((name) => !name.endsWith('/internal')).sort(),
    );
  });

  it('begins the API with lolraft', () => {
    expect(classified[0]?.name).to.equal('lolraft');
  });
});
