import { expect } from 'chai';
import { spawnSync } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { generate } from '../generate.mjs';
import { differences, write } from '../output.mjs';

const script = fileURLToPath(new URL('../codegen.mjs', import.meta.url));

/** @param {string[]} args */
const codegen = (...args) => spawnSync(process.execPath, [script, ...args], { encoding: 'utf8' });

/** @type {Record<string, string>} */
const PROJECTS = {
  'kvs-client': 'packages',
  'lock-client': 'packages',
  'raft-metrics': 'packages',
  'raft-wire': 'packages',
  kvs: 'apps',
};

/** The folder of a package's generated code. @param {string} name */
const generated = (name) => fileURLToPath(new URL(`../../../${PROJECTS[name]}/${name}/src/generated`, import.meta.url));

/** @param {string} name @param {string} file */
const committed = (name, file) => readFileSync(path.join(generated(name), file), 'utf8');

describe('codegen', function () {
  this.timeout(300_000);
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(path.join(os.tmpdir(), 'lol-codegen-test-'));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it('reproduces the committed files; --check reports stale, missing and extra files, and writes nothing', () => {
    // Generating takes seconds, so generate all packages once, and then only the damaged one again.
    const out = path.join(folder, 'generated');
    for (const name of Object.keys(PROJECTS)) cpSync(generated(name), path.join(out, name), { recursive: true });
    const kvs = path.join(out, 'kvs-client');
    appendFileSync(path.join(kvs, 'wire.js'), '// edited by hand\n');
    rmSync(path.join(kvs, 'wire.d.ts'));
    writeFileSync(path.join(kvs, 'leftover.js'), '');
    const before = readFileSync(path.join(kvs, 'wire.js'), 'utf8');
    const { status, stdout, stderr } = codegen('--check', '--out', out);
    expect(status).to.equal(1);
    expect(stdout.trimEnd().split('\n')).to.deep.equal([
      'raft-wire: 4 generated files are fresh',
      'lock-client: 4 generated files are fresh',
      'raft-metrics: 4 generated files are fresh',
      'kvs: 6 generated files are fresh',
    ]);
    expect(stderr).to.match(/kvs-client.leftover\.js: not generated/);
    expect(stderr).to.match(/kvs-client.wire\.d\.ts: missing/);
    expect(stderr).to.match(/kvs-client.wire\.js: stale/);
    expect(stderr).to.match(/npm run codegen/);
    const described = ['descriptors.d.ts', 'descriptors.js'];
    expect(readdirSync(kvs).sort()).to.deep.equal([...described, 'leftover.js', 'wire.js']);
    expect(readFileSync(path.join(kvs, 'wire.js'), 'utf8')).to.equal(before);

    expect(codegen('--only', 'kvs-client', '--out', out).status).to.equal(0);
    expect(readdirSync(kvs).sort()).to.deep.equal([...described, 'wire.d.ts', 'wire.js']);
    for (const file of ['wire.d.ts', 'wire.js'])
      expect(readFileSync(path.join(kvs, file), 'utf8') === committed('kvs-client', file), file).to.equal(true);
  });

  it('refuses an argument that it does not know', () => {
    const { status, stderr } = codegen('--chekc');
    expect(status).to.not.equal(0);
    expect(stderr).to.match(/chekc/);
    expect(codegen('--only', 'raft-wired').stderr).to.match(/names none of raft-wire, kvs-client/);
  });

  it('generates the same text for the same files in any folder', () => {
    const proto = 'syntax = "proto3";\npackage lol.v1;\nmessage Thing { uint64 number = 1; }\n';
    const texts = ['a', 'b/c'].map((name) => {
      const protos = path.join(folder, name);
      mkdirSync(protos, { recursive: true });
      writeFileSync(path.join(protos, 'thing.proto'), proto);
      return [...generate(protos, 'lol.v1', { isDescribed: true })];
    });
    expect(texts[0]).to.deep.equal(texts[1]);
    expect(JSON.stringify(texts[0])).to.not.include(folder);
  });

  it('says what is wrong with a .proto file', () => {
    writeFileSync(path.join(folder, 'broken.proto'), 'syntax = "proto3";\nmessage {');
    expect(() => generate(folder, 'lol.v1')).to.throw(/pbjs failed/);
  });

  it('leaves exactly the generated files in the folder', () => {
    writeFileSync(path.join(folder, 'old.js'), '');
    const files = new Map([['new.js', 'export {};\n']]);
    expect(differences(folder, files)).to.deep.equal(['new.js: missing', 'old.js: not generated']);
    write(folder, files);
    expect(differences(folder, files)).to.deep.equal([]);
  });
});
