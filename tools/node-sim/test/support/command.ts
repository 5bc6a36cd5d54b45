import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';

const MAIN = fileURLToPath(new URL('../../src/main.js', import.meta.url));

/** The simulation replaces globals, so it needs a process of its own. */
export function simulate(flags: string): string {
  const { stdout, stderr } = spawnSync(process.execPath, [MAIN, '--list', ...flags.split(' ')], { encoding: 'utf8' });
  return stdout + stderr;
}

/** @param least how often the seeds must have met each situation. Returns all counts. */
export function expectToPass(flags: string, least: Readonly<Record<string, number>> = {}): Record<string, number> {
  const output = simulate(flags);
  expect(/^\d+ passed, 0 failed$/m.test(output), `node ${MAIN} ${flags}\n${output}`).to.equal(true);
  const counts = JSON.parse(/^covered: (.*)$/m.exec(output)![1]!);
  for (const [what, count] of Object.entries(least)) expect(counts[what] ?? 0, what).to.be.at.least(count);
  return counts;
}
