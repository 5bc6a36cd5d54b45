import { spawnSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import path from 'node:path';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { argumentBytes } from '../../src/cli/argument-bytes.js';

describe('an argument of the command line', () => {
  it('is encoded as UTF-8', () => {
    expect(argumentBytes('ключ', 'the key').toString()).to.equal('ключ');
  });

  it('keeps its original bytes if it is not valid UTF-8', function () {
    if (process.platform !== 'linux') this.skip();
    const module = pathToFileURL(path.join(import.meta.dirname, '../../src/cli/argument-bytes.js')).href;
    const program = `const { argumentBytes } = await import('${module}');
      console.log(argumentBytes(process.argv[1], 'it').toString('hex'));`;
    const shell = '"$0" --input-type=module --eval "$1" "$(printf "caf\\351")"';
    const { stdout } = spawnSync('sh', ['-c', shell, process.execPath, program], { encoding: 'utf8' });
    expect(stdout).to.equal('636166e9\n');
  });

  it('is rejected if its original bytes cannot be recovered', () => {
    expect(() => argumentBytes('caf\ufffd', 'the value')).to.throw(InvalidArgumentError, 'the value is not UTF-8');
  });
});
