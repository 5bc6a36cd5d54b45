import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { Ajv, type AnySchema } from 'ajv';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { parse } from 'yaml';
import { root } from '../../src/workspace.js';
import { fileBlocks } from './support/chapter.js';

const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');

describe('the files of the starter', () => {
  it('have under 500 lines, without those that drizzle-kit writes', () => {
    const args = ['ls-files', '-co', '--exclude-standard', 'starter', ':!starter/drizzle'];
    const files = execFileSync('git', args, { cwd: root, encoding: 'utf8' }).trimEnd().split('\n');
    expect(files.map(read).join('').match(/\n/g)).to.have.length.below(500);
  });

  it('pin each library, and SQLite to the version whose binding the tests compile', () => {
    type Manifest = Record<'dependencies' | 'devDependencies', Record<string, string>>;
    const { dependencies, devDependencies } = JSON.parse(read('starter/package.json')) as Manifest;
    for (const version of Object.values({ ...dependencies, ...devDependencies })) expect(version).to.match(/^[\d.]+$/);
    const tested = JSON.parse(read('packages/app-sqlite/package.json')) as Manifest;
    expect(dependencies['better-sqlite3']).to.equal(tested.devDependencies['better-sqlite3']);
  });

  it("contain the chapter's excerpts, apart from line breaks", () => {
    const joined = (code: string): string => code.replaceAll(/\s/g, '').replaceAll(',)', ')');
    const excerpts = fileBlocks('ts starter');
    expect(excerpts).to.have.length(3);
    for (const { file, text } of excerpts) expect(joined(read(`starter/${file}`))).to.include(joined(text));
  });

  it('start the image as "npm start" does', () => {
    const command = JSON.parse(/^CMD (.*)$/m.exec(read('starter/Dockerfile'))![1]!) as string[];
    expect(command.join(' ')).to.equal(JSON.parse(read('starter/package.json')).scripts.start);
  });

  it('show each of their own errors to the user', () => {
    const codes = (read('starter/src/app.ts') + read('starter/src/server.ts')).match(/(?<=new AppError\()'\w+'/g);
    expect(read('starter/src/router.ts')).to.include(`new Set([${codes?.join(', ')}])`);
  });

  it("have values that fit the chart's schema", () => {
    const schema = JSON.parse(read('deploy/helm/lol/values.schema.json')) as AnySchema;
    const validate = new Ajv({ strict: false }).compile(schema);
    const [defaults, own] = ['deploy/helm/lol', 'starter'].map((at) => parse(read(`${at}/values.yaml`)));
    void validate({ ...defaults, ...own, networkPolicy: { ...defaults.networkPolicy, ...own.networkPolicy } });
    expect(validate.errors).to.equal(null);
  });
});
