import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { STYLE } from '../../src/status-page/view/style.js';

const BIOME = createRequire(import.meta.url).resolve('@biomejs/biome/bin/biome');

/** What Biome's recommended rules find in a style sheet. Empty if there is no error. */
function lintErrors(css: string): string {
  const cwd = mkdtempSync(path.join(tmpdir(), 'lol-style-'));
  try {
    writeFileSync(path.join(cwd, 'style.css'), css);
    const { status, stderr } = spawnSync(process.execPath, [BIOME, 'lint', 'style.css'], { cwd, encoding: 'utf8' });
    return status === 0 ? '' : `exit code ${String(status)}: ${stderr}`;
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

describe('the style sheet of the status page', function () {
  this.timeout(60_000);

  it('passes a linter that finds a misspelt property', () => {
    expect(lintErrors(STYLE)).to.equal('');
    expect(lintErrors(`${STYLE} p { colr: red; }`)).to.contain('noUnknownProperty');
  });
});
