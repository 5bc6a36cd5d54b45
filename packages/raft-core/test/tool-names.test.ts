import { readdirSync, readFileSync } from 'node:fs';
import { expect } from 'chai';
import { describe, it } from 'mocha';

const SOURCE = new URL('../../src/', import.meta.url);
const TOOLS = /raftctl|runbook|docs\/|\bkvs\b|(['"`]|\/\/|\*).*(?<![\w-])--[a-z]{2}/;

describe('the source of the core', () => {
  it('names no command line, flag or page: a message names its Reason instead', () => {
    const files = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
    expect(files).to.include('index.ts');
    const found = files.flatMap((file) =>
      readFileSync(new URL(file, SOURCE), 'utf8')
        .split('\n')
        .flatMap((line) => (TOOLS.test(line) ? `${file}: ${line}` : [])),
    );
    expect(found).to.deep.equal([]);
  });
});
