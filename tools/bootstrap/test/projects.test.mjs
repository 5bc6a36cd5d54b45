import { expect } from 'chai';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectFolders, root } from '../projects.mjs';

describe('projects', () => {
  it('finds the projects of the workspace', () => {
    expect(projectFolders().map((folder) => folder.split(/[\\/]/).slice(-2).join('/'))).to.include.members([
      'packages/raft-core',
      'apps/kvs',
      'tools/bootstrap',
    ]);
  });

  it('lists every compiled project in the root references, so that the build includes it', () => {
    const { references } = JSON.parse(readFileSync(path.join(root, 'tsconfig.json'), 'utf8'));
    const compiled = projectFolders().filter((folder) => existsSync(path.join(folder, 'tsconfig.json')));
    expect(references.map((each) => path.join(root, each.path))).to.have.members(compiled);
  });
});
