import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { makeDataFolder } from '@lolraft/tool-process-kit';
import { expect } from 'chai';

export const ROOT = fileURLToPath(new URL('../../../../../', import.meta.url));

export interface Outcome {
  readonly code: number | null;
  readonly output: string;
  /** The URL of the flame graph that the command printed, or an empty string. */
  readonly url: string;
}

/** A user's project outside the checkout, with its own copy of lol's packages. It is removed at exit. */
export class Project {
  readonly #base = makeDataFolder(undefined, 'project').path;
  readonly folder = path.join(this.#base, 'my app');
  /** Stands for the clone. Its script skips the build, which would disturb the tests of other projects. */
  readonly clone = path.join(this.#base, 'lol');
  readonly #temporary = path.join(this.#base, 'tmp');

  constructor() {
    for (const folder of [this.folder, this.clone, this.#temporary]) mkdirSync(folder);
    const bench = `node --enable-source-maps "${path.join(ROOT, 'tools/bench/dist/src/main.js')}"`;
    this.write('../lol/package.json', JSON.stringify({ scripts: { bench } }));
    this.write('package.json', '{}');
  }

  /** Copies a package of lol with its dependencies, and links third-party ones. */
  install(name = 'lolraft', installed = new Set<string>()): void {
    if (installed.has(name)) return;
    installed.add(name);
    const from = path.join(ROOT, 'node_modules', name);
    const to = path.join(this.folder, 'node_modules', name);
    mkdirSync(path.dirname(to), { recursive: true });
    if (!name.includes('lolraft')) {
      symlinkSync(from, to, 'junction');
      return;
    }
    const manifest = readFileSync(path.join(from, 'package.json'), 'utf8');
    const { files, dependencies = {} } = JSON.parse(manifest) as { files: string[]; dependencies?: object };
    const filter = (file: string): boolean => !/\.(map|ts)$/.test(file);
    for (const file of ['package.json', ...files])
      cpSync(path.join(from, file), path.join(to, file), { recursive: true, filter });
    for (const dependency of Object.keys(dependencies)) this.install(dependency, installed);
  }

  write(name: string, text: string): void {
    writeFileSync(path.join(this.folder, name), text);
  }

  /** Runs a shell command, and checks that it leaves no node and no temporary folder behind. */
  async run(command: string, cwd = this.folder): Promise<Outcome> {
    const env = { ...process.env, TMPDIR: this.#temporary, npm_config_update_notifier: 'false' };
    const child = spawn(command, { cwd, env, shell: true });
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
    // The load generator shares the pipes, so they close only when it has ended too.
    await once(child, 'close');
    expect(readdirSync(this.#temporary).filter((name) => name.startsWith('lol-'))).to.deep.equal([]);
    expect(execFileSync('ps', ['-Awwo', 'args'], { encoding: 'utf8' })).not.to.include(this.#temporary);
    return { code: child.exitCode, output, url: /^Flame graph: (.*)$/m.exec(output)?.[1] ?? '' };
  }

  bench(args: string): Promise<Outcome> {
    return this.run(`npm run bench --prefix ../lol -- ${args}`);
  }
}
