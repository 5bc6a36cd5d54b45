import { InvalidArgumentError } from '@lolraft/raft-core';
import { expect } from 'chai';
import fc from 'fast-check';
import { parseDate } from '../src/date.js';
import { parseAccessFile } from '../src/index.js';

describe('a date', () => {
  it('is read with the usual forms of a zone', () => {
    for (const end of [
      'T10:00Z',
      't10:00:00z',
      ' 12:00:00 +0200',
      ' 12:00:00+02',
      'T12:00:00,000000+02:00',
      ' 10:00:00 UTC',
      ' 12:00:00 +0200 EET',
      ' 06:30 GMT-03:30',
    ])
      expect(parseDate(`2026-03-04${end}`, 'at'), end).to.equal(Date.UTC(2026, 2, 4, 10));
  });

  it('is read as JavaScript prints it', () => {
    fc.assert(
      fc.property(fc.date({ noInvalidDate: true }), (date) => parseDate(date.toISOString(), 'at') === Number(date)),
    );
  });

  it('is refused with the cause, also if other forms are allowed', () => {
    const cases = {
      '04.03.2026': 'order of its day and month',
      '31/12/2026': 'no month 31',
      '2026-06-31T12:00:00Z': 'June 2026 has no day 31',
      '31 June 2026': 'June 2026 has no day 31',
      '2100-02-29': 'February 2100 has no day 29',
      '2026-03-04T25:00Z': 'out of range',
      'order 7': 'ISO 8601',
      'order 2026': 'ISO 8601',
    };
    for (const [text, cause] of Object.entries(cases))
      for (const warn of [undefined, () => undefined])
        expect(() => parseDate(text, 'at', warn), text).to.throw(InvalidArgumentError, cause);
  });

  it('in another form is refused, or read with a warning that shows the result', () => {
    for (const text of [
      '2026-03-04T12:00',
      '03/04/2026',
      'Wed, 04 Mar 2026 12:00:00 GMT',
      'Wed Mar  4 12:00:00 UTC 2026',
    ]) {
      const warnings: string[] = [];
      expect(() => parseDate(text, 'at')).to.throw(InvalidArgumentError);
      expect(parseDate(text, 'at', (line) => warnings.push(line))).to.equal(Date.parse(text));
      expect(warnings.join()).to.include(new Date(text).toISOString());
    }
    expect(() => parseDate('2026-03-04', 'at')).to.throw('no time of day');
    expect(parseDate('2026-03-04', 'at', (line) => expect.fail(line))).to.equal(Date.UTC(2026, 2, 4));
  });

  it('in an access file keeps its released meaning, with a warning', () => {
    const { warn } = console;
    const lines: string[] = [];
    console.warn = (line: string) => lines.push(line);
    try {
      const { tokens } = parseAccessFile(`token ci read 2027-06-31 sha256:${'0'.repeat(64)}`);
      expect(tokens[0]?.expires).to.equal(Date.UTC(2027, 6, 1));
      expect(lines.join()).to.match(/line 1 .* counts as 2027-07-01.*June 2027 has no day 31/);
    } finally {
      console.warn = warn;
    }
  });
});
