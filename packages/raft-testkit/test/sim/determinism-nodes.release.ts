import { expect } from 'chai';
import { describe, it } from 'mocha';
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { GOLDEN } from './golden.js';

const BIN = fileURLToPath(new URL('../../src/cli/lol-sim.js', import.meta.url));
const run = promisify(execFile);

/** The seeds that also run on another version of V8. */
const ELSEWHERE = [1, 11];

describe('the simulator', () => {
  for (const version of ['24']) {
    it(`gives the same hashes on Node ${version}`, async function () {
      const node = ['exec', '--yes', `--package=node@${version}`, '--', 'node'];
      const about = ['--print', "process.version + ' ' + process.execPath"];
      const found = await run('npm', [...node, ...about]).catch((error: unknown) => String(error));
      const [running, program = ''] = typeof found === 'string' ? [] : found.stdout.trimEnd().split(/ (.*)/);
      if (running?.startsWith(`v${version}.`) !== true) {
        console.log(`      skipped: npm has no Node ${version} for this machine`);
        this.skip();
      }
      const { stdout } = await run(program, [BIN, '--seeds', ELSEWHERE.join(), '--json'], {
        maxBuffer: 64 * 1024 * 1024,
      });
      const results = stdout
        .trimEnd()
        .split('\n')
        .slice(0, -1)
        .map((line) => JSON.parse(line) as { seed: number; hash: string });
      expect(results.map(({ seed, hash }) => [seed, hash])).to.deep.equal(
        ELSEWHERE.map((seed) => [seed, GOLDEN.get(seed)]),
      );
    }).timeout(300_000);
  }
});
