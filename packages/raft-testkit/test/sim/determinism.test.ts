import { expect } from 'chai';
import { describe, it } from 'mocha';
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { runSeed } from '../../src/sim/index.js';
import { GOLDEN } from './golden.js';

const BIN = fileURLToPath(new URL('../../src/cli/lol-sim.js', import.meta.url));
const run = promisify(execFile);

/** The seeds that also run on other versions of Node. */
const ELSEWHERE = [1, 11];

describe('the simulator', () => {
  for (const [seed, golden] of GOLDEN) {
    it(`gives the golden trace hash for seed ${seed}`, async () => {
      const { hash, violation } = await runSeed(seed);
      expect({ hash, violation }).to.deep.equal({ hash: golden, violation: undefined });
    });
  }

  for (const version of ['22', '24']) {
    it(`gives the same hashes on Node ${version}`, async function () {
      if (process.env['CI'] === undefined) {
        console.log(`      skipped: Node ${version} is fetched from npm only in CI (CI=true)`);
        this.skip();
      }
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

  it('prints the same trace for the same seed, byte for byte', async () => {
    const runTraced = async (): Promise<{ lines: string; hash: string }> => {
      const lines: string[] = [];
      const { hash } = await runSeed(8, { onLine: (line) => lines.push(line) });
      return { lines: lines.join('\n'), hash };
    };
    const first = await runTraced();
    const second = await runTraced();
    expect(first.lines).to.not.equal('');
    expect(second).to.deep.equal(first);
  });
});
