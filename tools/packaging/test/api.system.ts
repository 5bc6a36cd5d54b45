import { readdirSync } from 'node:fs';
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
});
