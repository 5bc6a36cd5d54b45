import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { Command, Option } from 'commander';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { parseJson, readPemFile, readTextFile, readTokenFile } from '../../src/index.js';
import { fromEnvironment } from '../../src/client/input/environment.js';

describe('a text file', () => {
  let folder = '';
  beforeEach(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'lol-text-'));
  });
  afterEach(async () => {
    await rm(folder, { recursive: true });
  });
  const save = async (content: string | Uint8Array, name = 'file'): Promise<string> => {
    const file = path.join(folder, name);
    await writeFile(file, content);
    return file;
  };

  it('decodes the same in every supported encoding and line ending', async () => {
    const text = 'grüße\nzwei\n';
    const windows = text.replaceAll('\n', '\r\n');
    for (const [form, bytes] of Object.entries({
      'UTF-8': text,
      'with a byte-order mark': `\uFEFF${text}`,
      CRLF: windows,
      CR: text.replaceAll('\n', '\r'),
      'UTF-16 of Windows': Buffer.from(`\uFEFF${windows}`, 'utf16le'),
      'big-endian UTF-16': Buffer.from(`\uFEFF${windows}`, 'utf16le').swap16(),
    }))
      expect(readTextFile(await save(bytes)), form).to.equal(text);
  });

  it('is rejected with the cause if it is not text', async () => {
    const unmarked = await save(Buffer.from('text', 'utf16le'));
    expect(() => readTextFile(unmarked, 'tlsCa')).to.throw(InvalidArgumentError, /^tlsCa cannot be read: .*UTF-16/);
    expect(() => readTextFile(path.join(folder, 'none'))).to.throw(InvalidArgumentError, /ENOENT/);
  });

  it('is found despite trailing whitespace in its name, unless that exact name exists', async () => {
    const file = await save('text', 'name');
    expect(readTextFile(`${file}\r`)).to.equal('text');
    await save('other', 'name ');
    expect(readTextFile(`${file} `)).to.equal('other');
  });

  it('may have an indented certificate, and is rejected if it is not PEM', async () => {
    const pem = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n';
    expect(readPemFile(await save(pem.replaceAll(/^(?=.)/gm, '  ')))).to.equal(pem);
    const der = await save('0\u0001');
    expect(() => readPemFile(der, 'tlsCert')).to.throw(
      InvalidArgumentError,
      /tlsCert cannot be used: .* not a PEM file/,
    );
  });

  it('yields one token, ignoring whitespace and comments', async () => {
    for (const text of ['lol_x', 'lol_x \r\n', '\uFEFF# of the pipeline\r\n\r\nlol_x\t\r\n'])
      expect(readTokenFile(await save(text)), JSON.stringify(text)).to.equal('lol_x');
    expect(readTokenFile(await save('\n'))).to.equal(undefined);
    const two = await save('lol_x\nlol_y');
    expect(() => readTokenFile(two))
      .to.throw(InvalidArgumentError, /2 lines/)
      .and.not.match(/lol_/);
  });
});

describe('lenient JSON', () => {
  it('may have comments and trailing commas', () => {
    const text = '{ // one\n "a": ["ws://x:1", "//", "/* \\" */", ",]",], /* two\n lines */ "b": 1, // end\n}';
    expect(parseJson(text)).to.deep.equal({ a: ['ws://x:1', '//', '/* " */', ',]'], b: 1 });
    expect(() => parseJson('{ "a": 1 "b" }')).to.throw(SyntaxError);
  });
});

describe('an environment variable', () => {
  const NAME = 'LOL_TEST_COLOUR';
  afterEach(() => {
    Reflect.deleteProperty(process.env, NAME);
  });

  it('is used unless it is empty', () => {
    const colour = (): unknown => {
      const option = new Option('--colour <name>').default('red');
      return new Command().addOption(fromEnvironment(option, NAME)).parse([], { from: 'user' }).opts()['colour'];
    };
    expect(colour()).to.equal('red');
    for (const [value, expected] of [
      ['blue', 'blue'],
      ['', 'red'],
      ['\r', 'red'],
    ] as const) {
      process.env[NAME] = value;
      expect(colour(), JSON.stringify(value)).to.equal(expected);
    }
  });
});
