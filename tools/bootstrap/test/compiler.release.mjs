// TypeScript 7.1 can emit wrong code without an error: in a class with private members, it has renamed object keys
// that equal the name of the class. The two compilers otherwise emit the same text, so each checks the other.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import ts from 'typescript';
import { COMMIT_FILE } from '../commit.mjs';
import { publishedFolders, root } from '../projects.mjs';
import { publishedText } from '../published-form.mjs';

const { target, verbatimModuleSyntax } = JSON.parse(
  readFileSync(path.join(root, 'tsconfig.base.json')),
).compilerOptions;
const compilerOptions = { target, verbatimModuleSyntax, module: 'esnext', newLine: 'lf' };

describe('the build', () => {
  for (const folder of publishedFolders())
    it(`of ${path.basename(folder)} is the JavaScript that TypeScript 6 emits`, () => {
      const sources = ts.sys.readDirectory(path.join(folder, 'src'), ['.ts'], ['**/*.d.ts']);
      expect(sources).to.not.deep.equal([]);
      for (const fileName of sources) {
        const built = path.join(folder, 'dist', path.relative(folder, fileName).replace(/ts$/, 'js'));
        if (built === COMMIT_FILE) continue;
        const { outputText } = ts.transpileModule(readFileSync(fileName, 'utf8'), { fileName, compilerOptions });
        expect(publishedText(built, readFileSync(built, 'utf8')), built).to.equal(publishedText(built, outputText));
      }
    });
});
