import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { listExports } from '../src/exports.js';
import { FIXTURES, releases, ROOT } from '../src/fixtures.js';

let listing: Promise<string[]> | undefined;

for (const release of releases())
  describe(`exports of ${release}`, () => {
    const file = path.join(FIXTURES, release, 'exports.txt');
    const recorded = readFileSync(file, 'utf8').trimEnd().split('\n');

    it('are all still there: commands, entries, values, types and members', async () => {
      const current = new Set(await (listing ??= listExports(ROOT)));
      expect(recorded).to.include('value lolraft start');
      expect(recorded.filter((line) => !current.has(line))).to.deep.equal([]);
    });
  });
