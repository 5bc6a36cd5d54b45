import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { root } from '../projects.mjs';

const FILES = {
  script: '#!/usr/bin/env node\n',
  'image.png': '\0\r\n\n',
  'test/fixtures/lf': 'a\n',
  'test/fixtures/crlf': 'a\r\n',
};

describe('a checkout with core.autocrlf', () => {
  it('has the same bytes in text files, binary files and fixtures', () => {
    const cwd = mkdtempSync(path.join(tmpdir(), 'lol-line-ends-'));
    try {
      copyFileSync(path.join(root, '.gitattributes'), path.join(cwd, '.gitattributes'));
      mkdirSync(path.join(cwd, 'test/fixtures'), { recursive: true });
      for (const [name, content] of Object.entries(FILES)) writeFileSync(path.join(cwd, name), content);
      for (const args of [['init'], ['add', '.'], ['checkout-index', '--all', '--prefix=clone/']])
        execFileSync('git', ['-c', 'core.autocrlf=true', ...args], { cwd, stdio: 'pipe' });
      for (const [name, content] of Object.entries(FILES))
        expect(readFileSync(path.join(cwd, 'clone', name), 'utf8'), name).to.equal(content);
    } finally {
      rmSync(cwd, { recursive: true, force: true });
    }
  });
});
