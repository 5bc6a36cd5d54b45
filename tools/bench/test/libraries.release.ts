// This benchmark saturates a cluster, so its calls would time out beside other tests. See `tests.alone`.
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect } from 'chai';

const MAIN = fileURLToPath(new URL('../src/main.js', import.meta.url));
const SIDES = ['bare', 'start', 'client', 'grpc', 'rocksdb', 'hashicorp', 'dragonboat'];

describe('the comparison of libraries', function () {
  this.timeout(900_000);

  it('has a rate and a p99 for each side and load', async () => {
    const args = ['--libraries', SIDES.join(), '--duration', '0.2', '--warmup', '0', '--rounds', '1'];
    const { stdout } = await promisify(execFile)(process.execPath, [MAIN, ...args]);
    for (const side of SIDES)
      expect(stdout).to.match(new RegExp(String.raw`^\| ${side}( \| [\d.,]+; [\d.,]+){8} \|$`, 'm'));
  });
});
