import { expect } from 'chai';
import fc from 'fast-check';
import { InvalidArgumentError } from '../../src/index.js';
import { durationText, parseDate, parseDuration, readLog } from '../../src/internal.js';

describe('a duration', () => {
  it('is read with the usual units', () => {
    const cases = {
      '500': 500,
      '0s': 0,
      '1.1s': 1_100,
      ' 5 min\r': 300_000,
      '1h30m': 5_400_000,
      '24H': 86_400_000,
      '1d': 86_400_000,
      '2 weeks': 1_209_600_000,
    };
    for (const [text, milliseconds] of Object.entries(cases))
      expect(parseDuration(text, 'x'), text).to.equal(milliseconds);
  });

  it('is read as lol prints it', () => {
    fc.assert(fc.property(fc.nat(), (time) => Math.abs(parseDuration(durationText(time), 'x') - time) <= time / 4));
  });

  it('is refused if it has no single meaning', () => {
    for (const text of [
      '',
      'h',
      '-1s',
      '1.5',
      '1,5h',
      '1.000s',
      '1h30',
      '1M',
      '1y',
      '1s1h',
      '1e3',
      '0.5ms',
      '1:30',
      `${'9'.repeat(20)}d`,
    ])
      expect(() => parseDuration(text, 'every'), text).to.throw(InvalidArgumentError, /^every /);
    expect(() => parseDuration('24', 'every', { needsUnit: true })).to.throw('needs a unit');
  });
});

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
    expect(parseDate('2026-03-04', 'at', expect.fail)).to.equal(Date.UTC(2026, 2, 4));
  });
});

describe('the option log', () => {
  it("calls a logger's method for the level, and a function with the line alone", () => {
    const logger = {
      lines: [] as unknown[],
      warn(line: string) {
        this.lines.push(`warn ${line}`);
      },
      error(line: string) {
        this.lines.push(`error ${line}`);
      },
    };
    readLog(logger, expect.fail)('a\n');
    readLog(logger, expect.fail)('b', 'error');
    readLog((...all: unknown[]) => logger.lines.push(all), expect.fail)('c', 'error');
    expect(logger.lines).to.deep.equal(['warn a\\u{a}', 'error b', ['c']]);
  });

  it('loses no line if it throws or rejects', async () => {
    for (const log of [() => expect.fail('closed'), () => Promise.reject(new Error('closed'))])
      expect(await new Promise((resolve) => readLog(log, resolve)('a'))).to.equal(
        'a (the option log has failed: closed)',
      );
  });
});
