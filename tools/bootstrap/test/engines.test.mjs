import { expect } from 'chai';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import semver from 'semver';
import { root } from '../projects.mjs';

const read = (name) => JSON.parse(readFileSync(path.join(root, name), 'utf8'));

describe('dependencies', () => {
  it('support the oldest supported Node, so that an install gives no engine warning', () => {
    const oldest = semver.minVersion(read('package.json').engines.node);
    const tooNew = Object.entries(read('package-lock.json').packages)
      .filter(([, { engines }]) => engines?.node !== undefined && !semver.satisfies(oldest, engines.node))
      .map(([name, { version, engines }]) => `${name} ${version} needs Node ${engines.node}`);
    expect(tooNew, 'take an older version, or name one under "overrides" in package.json').to.deep.equal([]);
  });
});
