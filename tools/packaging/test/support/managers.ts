import { chmodSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { Project, USER_ENV } from './project.js';

export interface Manager {
  readonly name: string;
  readonly command: 'npm' | 'pnpm' | 'yarn' | 'bun';
  /** The pinned package that provides the manager, and the path of its program. */
  readonly spec: string;
  readonly file: string;
}

const BUN = `@oven/bun-${process.platform}-${process.arch.replace('arm64', 'aarch64')}`;

export const MANAGERS: readonly Manager[] = [
  { name: 'npm 10', command: 'npm', spec: 'npm@10.9.11', file: 'bin/npm-cli.js' },
  { name: 'npm 11', command: 'npm', spec: 'npm@11.21.3', file: 'bin/npm-cli.js' },
  { name: 'npm 12', command: 'npm', spec: 'npm@12.2.3', file: 'bin/npm-cli.js' },
  { name: 'pnpm 10', command: 'pnpm', spec: 'pnpm@10.34.10', file: 'bin/pnpm.cjs' },
  { name: 'Yarn 1', command: 'yarn', spec: 'yarn@1.22.22', file: 'bin/yarn.js' },
  { name: 'Yarn 4', command: 'yarn', spec: '@yarnpkg/cli-dist@4.19.0', file: 'bin/yarn.js' },
  { name: 'Bun', command: 'bun', spec: `${BUN}@1.5.0`, file: 'bin/bun' },
];

const aliasOf = ({ name }: Manager): string => name.toLowerCase().replace(' ', '-');

/** All package managers, installed in a temporary folder. They keep their caches there too. */
export class Managers implements Disposable {
  readonly #home = new Project();

  async install(): Promise<void> {
    const home = this.#home;
    const specs = MANAGERS.map((manager) => `${aliasOf(manager)}@npm:${manager.spec}`);
    await home.sh(`npm install --ignore-scripts --no-bin-links --no-package-lock ${specs.join(' ')}`);
    for (const manager of MANAGERS) {
      const program = home.path(`node_modules/${aliasOf(manager)}/${manager.file}`);
      const command = `${aliasOf(manager)}/${manager.command}`;
      mkdirSync(home.path(aliasOf(manager)));
      home.write(command, `#!/bin/sh\nexec "${program}" "$@"\n`);
      for (const file of [program, home.path(command)]) chmodSync(file, 0o755);
    }
  }

  /** A project whose shell finds this package manager under its usual name. */
  project(manager: Manager, env: NodeJS.ProcessEnv = {}): Project {
    const home = this.#home;
    return new Project({
      PATH: [home.path(aliasOf(manager)), USER_ENV.PATH].join(path.delimiter),
      XDG_CACHE_HOME: home.path('cache'),
      XDG_DATA_HOME: home.path('data'),
      BUN_INSTALL_CACHE_DIR: home.path('cache/bun'),
      ...(manager.name === 'Yarn 4' && {
        YARN_GLOBAL_FOLDER: home.path('cache/berry'),
        YARN_ENABLE_TELEMETRY: 'false',
        // In CI, Yarn would refuse to write the first lock file.
        YARN_ENABLE_IMMUTABLE_INSTALLS: 'false',
        YARN_UNSAFE_HTTP_WHITELIST: '127.0.0.1',
      }),
      ...env,
    });
  }

  [Symbol.dispose](): void {
    this.#home[Symbol.dispose]();
  }
}
