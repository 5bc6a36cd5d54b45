import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { addDeprecations } from '../deprecations.mjs';

const TAGS = '/** @deprecated Internal to lol. @internal */';

/** The published texts of these declaration files, by name. */
function published(files) {
  const folder = mkdtempSync(path.join(tmpdir(), 'lol-deprecations-'));
  const pathOf = (name) => path.join(folder, `dist/src/${name}.d.ts`);
  try {
    mkdirSync(path.join(folder, 'dist/src'), { recursive: true });
    for (const [name, text] of Object.entries(files)) writeFileSync(pathOf(name), text);
    addDeprecations(folder);
    return Object.fromEntries(Object.keys(files).map((name) => [name, readFileSync(pathOf(name), 'utf8')]));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

describe('published declarations', () => {
  it('deprecate an internal member, and a legacy name with its advice', () => {
    const { index } = published({ index: '/** Old. @legacy Use B. */\nclass A { /** @internal */ a: 1 }' });
    expect(index).to.equal(`/** Old. @deprecated Use B. */\nclass A { ${TAGS} a: 1 }`);
  });

  it('keep a tag that is only quoted', () => {
    const files = { index: "/** Not `@internal`. */\ntype A = ' @internal @legacy ';" };
    expect(published(files)).to.deep.equal(files);
  });
});
