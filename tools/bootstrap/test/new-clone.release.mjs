// Runs `npm test` as CI does not. Each run takes minutes, so each has all conditions at once.
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { root } from '../projects.mjs';

const { prepareRuntimes } = await import('../../chaos/dist/src/cluster/runtimes.js');

const NOBODY = 65_534;

/**
 * Returns the standard output. A failure shows it too, because it names the failed tests.
 * @param {string[]} command
 * @param {import('node:child_process').ExecFileOptions} [options]
 * @returns {Promise<string>}
 */
async function run([program, ...args], options) {
  try {
    return (await promisify(execFile)(program, args, { maxBuffer: Infinity, ...options })).stdout;
  } catch (error) {
    return expect.fail(`${error.message}\n${error.stdout}`);
  }
}

describe('npm test in a clone of HEAD with core.autocrlf, in a path with a space, and not as root', function () {
  this.timeout(3_600_000);
  /** @type {string} */
  let home;

  beforeEach(() => {
    home = mkdtempSync(path.join(tmpdir(), 'lol user-'));
  });
  afterEach(() => rmSync(home, { recursive: true, force: true }));

  for (const major of [26])
    it(`passes on Node ${major}`, async () => {
      const { engines } = await prepareRuntimes([major]);
      // Node is copied out of npm's cache, which another user cannot read.
      cpSync(engines[0].file, path.join(home, 'bin/node'));
      const inherited = process.env.PATH.split(path.delimiter).filter((folder) => !folder.startsWith(root));
      const PATH = [path.join(home, 'bin'), ...inherited].join(path.delimiter);
      const cwd = path.join(home, 'lol');
      // With hard links, chown would change the files of this repository.
      await run(['git', 'clone', '--no-hardlinks', '--config', 'core.autocrlf=true', root, cwd]);
      // The install runs as the current user, because only that user has the settings for the registry.
      await run(['npm', 'ci', '--prefer-offline', '--ignore-scripts'], { cwd, env: { ...process.env, PATH } });

      const isRoot = process.getuid() === 0;
      if (isRoot) await run(['chown', '-R', `${NOBODY}:${NOBODY}`, home]);
      const user = { cwd, env: { HOME: home, PATH }, ...(isRoot && { uid: NOBODY, gid: NOBODY }) };
      const identity = await run(['npm', 'exec', '--call', 'node --version && id -u'], user);
      expect(identity).to.match(new RegExp(`^v${major}\\.\\S+\\n[1-9]`));
      const totals = /^.*\b[1-9]\d* passed, .*$/m.exec(await run(['npm', 'test'], user))?.[0];
      expect(totals).to.include(' 0 failed');
      console.log(`      ${engines[0].name}: ${totals}`);
    });
});
