import { expect } from 'chai';
import { describe, it } from 'mocha';
import { printable, printableLog } from '../../src/internal/printable.js';

describe('printable', () => {
  it('escapes C0, C1, line separators and bidi overrides, once', () => {
    const text = printable('ä 日本 🙂\r\n\x1b[2J\x7f\x85\x9b\u2028\u2029\u202e\u2066');
    expect(text).to.equal('ä 日本 🙂\\u{d}\\u{a}\\u{1b}[2J\\u{7f}\\u{85}\\u{9b}\\u{2028}\\u{2029}\\u{202e}\\u{2066}');
    expect(printable(text)).to.equal(text);
  });

  it('gives a log one line, also for a stack', () => {
    const lines: string[] = [];
    printableLog((line) => lines.push(line))('Error: a\nn1: b\n    at f (a.js:1:1)\n    at \rn1: c\n');
    expect(lines).to.deep.equal(['Error: a\\u{a}n1: b | at f (a.js:1:1) | at \\u{d}n1: c\\u{a}']);
  });
});
