import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { before, describe, it } from 'mocha';
import { type Exports, listExports } from '../src/exports.js';
import { FIXTURES, releases, ROOT } from '../src/fixtures.js';

const exportsOf = (release: string): string[] =>
  readFileSync(path.join(FIXTURES, release, 'exports.txt'), 'utf8')
    .trimEnd()
    .split('\n');

function newInternalNames({ internal }: Exports): string[] {
  const released = new Set(releases('exports.txt').flatMap(exportsOf));
  return internal.filter((line) => !released.has(line));
}

/** A built package with the tag in each position. Only `StartOptions` is released. */
const TAGGED_PACKAGE = {
  'package.json': JSON.stringify({
    name: 'lolraft',
    type: 'module',
    exports: {
      '.': { types: './index.d.ts', default: './index.js' },
      './internal': { types: './types.d.ts', default: './index.js' },
    },
  }),
  'index.js': 'export const constant = 1;',
  'index.d.ts': `
    export { Declared, Forwarded, Plain } from './types.js';
    /** @internal */
    export { Plain as Statement, Plain as StartOptions } from './types.js';
    export {
      /** @internal */
      Plain as Specifier,
    } from './types.js';
    /** @internal */
    export * from './star.js';
    /** A number. @internal */
    export declare const constant: number;`,
  'star.d.ts': 'export interface Starred {}',
  'types.d.ts': `
    export interface Plain {}
    /** @internal */
    export interface Declared {}
    /** @internal */
    export { Plain as Forwarded };`,
};

describe('the public entries', () => {
  let current: Exports;
  before(async () => {
    current = await listExports(ROOT);
  });

  it('have no new name that is tagged @internal', () => {
    expect(current.internal, 'the build keeps the tags').to.include('value @lolraft/cli AnyClientTransport');
    const advice = 'a release would freeze these names: export them from an entry ./internal';
    expect(newInternalNames(current), advice).to.deep.equal([]);
  });
});

describe('a new internal name', () => {
  it('is found by a tag on its declaration or on an export', async () => {
    const checkout = mkdtempSync(path.join(tmpdir(), 'lol-exports-'));
    try {
      const folder = path.join(checkout, 'packages/lolraft');
      mkdirSync(folder, { recursive: true });
      for (const [name, text] of Object.entries(TAGGED_PACKAGE)) writeFileSync(path.join(folder, name), text);
      expect(newInternalNames(await listExports(checkout))).to.deep.equal([
        'type lolraft Declared',
        'type lolraft Forwarded',
        'type lolraft Specifier',
        'type lolraft Starred',
        'type lolraft Statement',
        'value lolraft constant',
      ]);
    } finally {
      rmSync(checkout, { recursive: true });
    }
  });
});
