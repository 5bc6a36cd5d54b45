import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { ROOT, runShell } from './support/shell.js';

const README = readFileSync(fileURLToPath(new URL('apps/kvs/README.md', ROOT)), 'utf8');

/** The blocks under a heading, up to the next one. */
function blocksOf(heading: string, language: string): string[] {
  const [, section = ''] = README.split(`\n## ${heading}\n`);
  const [text = ''] = section.split('\n## ');
  return [...text.matchAll(/^```(\w+)\n([\s\S]*?)^```$/gm)].flatMap(([, name, block = '']) =>
    name === language ? [block] : [],
  );
}

describe('the README of kvs', function () {
  this.timeout(400_000);
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-kvs-readme-'));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true, force: true });
  });

  it('has commands that work as described, in order', async () => {
    const [port] = await freePorts(1);
    const address = `ws://127.0.0.1:${port}`;
    const [order = ''] = blocksOf('The command line', 'json');
    writeFileSync(path.join(folder, 'order.json'), order);
    const commands = [...blocksOf('The command line', 'sh'), ...blocksOf('Snapshots and backups', 'sh').slice(0, 1)];
    const script = [
      `kvs serve --id n1 --members n1=${address} > n1.log &`,
      ...commands,
      'cmp noise <(kvs get noise --raw)',
    ]
      .join('\n')
      .replace(/^export KVS_ENDPOINTS=.*$/m, `export KVS_ENDPOINTS=${address}`);
    const { code, out, err } = await runShell(script, folder, 350_000);
    expect(code, `${out}\n${err}`).to.equal(0);
    expect(out)
      .to.match(/^hi$/m)
      .and.to.match(/^user\/1\tAda$/m)
      .and.to.match(/^11$/m);
    expect(readFileSync(path.join(folder, 'noise'))).to.have.length(100_000);
  });
});
