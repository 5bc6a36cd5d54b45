import { expect } from 'chai';
import { compactCode } from '../compact.mjs';

describe('compacted code', () => {
  it('has no comments, and tabs for indentation', () => {
    const code = 'function f() {\n    // Why.\n\n    return /* a\n b */ 1; // Late.\n}\n';
    expect(compactCode('a.js', code)).to.equal('function f() {\n\treturn\n 1;\n}\n');
  });

  it('keeps strings, templates and regular expressions', () => {
    const code = "f('// a', `\n    // b\n\n    ${c} /* d */`, /[/*]e*/);\n";
    expect(compactCode('a.js', code)).to.equal(code);
  });

  it('keeps the comments that tools and licences need', () => {
    const code = '#!/usr/bin/env node\n/** @license MIT */\nconst a = /* @__PURE__ */ import(/* @vite-ignore */ b);\n';
    expect(compactCode('a.js', code)).to.equal(code);
  });

  it('keeps doc comments on request', () => {
    const code = '/** See https://example.com. */\nexport type A = 1;\n';
    expect(compactCode('a.d.ts', code, { keepsDocs: true })).to.equal(code);
    expect(compactCode('a.d.ts', code)).to.equal('\nexport type A = 1;\n');
  });
});
