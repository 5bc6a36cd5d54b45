import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { root } from '../../src/workspace.js';

/**
 * The environment of a user's shell: without what the npm that runs the tests has set, except for its registry, and
 * without the commands of this checkout.
 */
export const USER_ENV: NodeJS.ProcessEnv = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^npm_(?!config_.*(registry|_auth|cafile|proxy))/i.test(name)),
  ),
  PATH: (process.env.PATH ?? '')
    .split(path.delimiter)
    .filter((folder) => !folder.endsWith('node_modules/.bin'))
    .join(path.delimiter),
  npm_config_audit: 'false',
  npm_config_fund: 'false',
  npm_config_update_notifier: 'false',
  // A silent connection is given up and tried again.
  npm_config_fetch_timeout: '30000',
  npm_config_fetch_retries: '4',
  npm_config_fetch_retry_mintimeout: '500',
};

/** An empty project of a user, outside the checkout. The checkout is beside it, as `../lol`. */
export class Project implements Disposable {
  readonly folder: string;
  readonly env: NodeJS.ProcessEnv;
  readonly #parent = mkdtempSync(path.join(tmpdir(), 'lol-project-'));

  constructor(env: NodeJS.ProcessEnv = {}) {
    this.env = { ...USER_ENV, ...env };
    this.folder = path.join(this.#parent, 'app');
    mkdirSync(this.folder);
    symlinkSync(root, path.join(this.#parent, 'lol'));
    this.write('package.json', '{ "name": "app", "version": "1.0.0", "private": true }\n');
  }

  path(file: string): string {
    return path.join(this.folder, file);
  }

  write(file: string, text: string): void {
    writeFileSync(this.path(file), text);
  }

  addToManifest(fields: object): void {
    const manifest = JSON.parse(readFileSync(this.path('package.json'), 'utf8')) as object;
    this.write('package.json', JSON.stringify({ ...manifest, ...fields }));
  }

  /** Runs a script in a shell, and returns its standard output. @throws with all output, if a command fails. */
  async sh(script: string): Promise<string> {
    const options = { cwd: this.folder, env: this.env, maxBuffer: 64 * 1024 * 1024 };
    try {
      return (await promisify(execFile)('sh', ['-ec', script], options)).stdout;
    } catch (error) {
      // Some package managers print their errors to standard output.
      const { message, stdout } = error as Error & { stdout: string };
      throw new Error(`${message}\n${stdout.slice(-4_000)}`, { cause: error });
    }
  }

  /** The names in the project's software bill of materials. @throws if npm finds a missing or invalid package. */
  async components(): Promise<string[]> {
    const sbom = await this.sh('npm ls --all > /dev/null\nnpm sbom --sbom-format cyclonedx');
    return (JSON.parse(sbom) as { components: { name: string }[] }).components.map(({ name }) => name);
  }

  [Symbol.dispose](): void {
    rmSync(this.#parent, { recursive: true, force: true });
  }
}
