import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { apiReports, REPORTS } from '../src/api-report.js';
import { publishedPackages } from '../src/workspace.js';

describe('the public API', () => {
  it('matches the committed reports (after an intended change, run npm run api)', () => {
    const reports = [...apiReports(publishedPackages(), false)];
    expect(reports.flatMap(({ problems }) => problems)).to.deep.equal([]);
    expect(reports.filter(({ isFresh }) => !isFresh).map(({ file }) => file)).to.deep.equal([]);
    expect(reports.map(({ file }) => path.basename(file))).to.have.members(readdirSync(REPORTS));
  }).timeout(300_000);

  it('exports no name that is tagged @internal (export it from an entry /internal instead)', () => {
    const entries = publishedPackages().flatMap(({ declarations }) =>
      [...declarations].filter(([subpath]) => !subpath.endsWith('/internal')).map(([, types]) => types),
    );
    // An entry shows the tag of an export statement, and its report the tag of a declaration.
    const files = [...entries, ...readdirSync(REPORTS).map((name) => path.join(REPORTS, name))];
    const tagged = /^\/[/*].*@internal.*\nexport /m;
    expect(files.filter((file) => tagged.test(readFileSync(file, 'utf8')))).to.deep.equal([]);
  });
});
