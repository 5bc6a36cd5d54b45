import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { COMMIT_FILE, commitOf } from '../commit.mjs';
import { projectFolders, readManifest, root } from '../projects.mjs';

const read = (file) => readFileSync(path.resolve(root, file), 'utf8');
const { version } = readManifest(root);

describe('the version', () => {
  it('is the same in all projects, their dependencies on each other, and the lock file', () => {
    const lock = JSON.parse(read('package-lock.json'));
    expect([lock.version, lock.packages[''].version]).to.deep.equal([version, version]);
    for (const folder of projectFolders())
      for (const each of [readManifest(folder), lock.packages[path.relative(root, folder).replaceAll(path.sep, '/')]]) {
        expect(each.version, folder).to.equal(version);
        const all = {
          ...each.dependencies,
          ...each.devDependencies,
          ...each.peerDependencies,
          ...each.optionalDependencies,
        };
        for (const name of Object.keys(all).filter((key) => /^@?lolraft/.test(key)))
          expect(all[name], `${name} in ${folder}`).to.equal(version);
      }
  });

  it('is that of the build and of the images', () => {
    expect(read('packages/raft-core/src/model/versions.ts')).to.include(`BUILD = '${version}'`);
    expect(read('deploy/helm/lol/Chart.yaml')).to.include(`\nversion: ${version}\n`);
    expect(read('docs/reference/server.md')).to.include(`-t kvs:${version} .`);
    for (const app of ['kvs', 'lock']) {
      expect(read(`apps/${app}/deploy/Dockerfile`)).to.include(`-t ${app}:${version} .`);
      expect(read(`apps/${app}/deploy/kubernetes/kustomization.yaml`)).to.include(`newTag: ${version}\n`);
    }
  });

  it('has the commit of the checkout or of LOL_COMMIT, and never that of an enclosing repository', () => {
    expect(read(COMMIT_FILE)).to.match(commitOf(root) === '' ? /COMMIT = ''/ : /COMMIT = '[0-9a-f]{7,8}'/);
    expect(commitOf(path.join(root, 'tools'), '')).to.equal('');
    expect(commitOf(root, '0123456789')).to.equal('01234567');
    expect(() => commitOf(root, 'main')).to.throw('hex digits');
  });
});
