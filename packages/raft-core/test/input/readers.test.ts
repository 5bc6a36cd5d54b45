import { expect } from 'chai';
import fc from 'fast-check';
import { InvalidArgumentError } from '../../src/index.js';
import { durationText, parseDuration, readLog } from '../../src/internal.js';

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
    readLog(logger, (line) => expect.fail(line))('a\n');
    readLog(logger, (line) => expect.fail(line))('b', 'error');
    readLog(
      (...all: unknown[]) => logger.lines.push(all),
      (line) => expect.fail(line),
    )('c', 'error');
    expect(logger.lines).to.deep.equal(['warn a\\u{a}', 'error b', ['c']]);
  });

  it('loses no line if it throws or rejects', async () => {
    for (const log of [() => expect.fail('closed'), () => Promise.reject(new Error('closed'))])
      expect(await new Promise((resolve) => readLog(log, resolve)('a'))).to.equal(
        'a (the option log has failed: closed)',
      );
  });
});
