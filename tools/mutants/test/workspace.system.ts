import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Workspace } from '../src/workspace.js';

const REPO = fileURLToPath(new URL('../../../../', import.meta.url));

describe('the workspace of mutants', () => {
  it('has a copy of each built project that a package or its tests need', () => {
    using workspace = new Workspace(REPO);
    const root = realpathSync(workspace.root);
    for (const folder of readdirSync(path.join(root, 'packages'))) {
      const text = readFileSync(path.join(root, 'packages', folder, 'package.json'), 'utf8');
      const { dependencies, devDependencies } = JSON.parse(text) as Record<string, object | undefined>;
      for (const name of Object.keys({ ...dependencies, ...devDependencies }))
        if (name.includes('lolraft') && existsSync(path.join(REPO, 'node_modules', name, 'dist')))
          expect(realpathSync(path.join(root, 'node_modules', name)), folder).to.include(root);
    }
  }).timeout(300_000);
});
