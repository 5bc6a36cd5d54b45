import { cpSync, writeFileSync } from 'node:fs';
import type { Command } from '@lolraft/tool-process-kit';
import { Project } from '../../support/project.js';
import { unpack } from './unpack.js';

const BASE = 'docker.io/library/node:26-bookworm';

interface ImageConfig {
  readonly Entrypoint: readonly string[] | null;
  readonly Cmd: readonly string[];
  readonly Healthcheck?: { readonly Test: readonly string[] };
}

export interface Container {
  /** Runs the image's `ENTRYPOINT` and `CMD`. */
  readonly main: Command;
  /** The command of the image's `HEALTHCHECK`. */
  readonly healthCheck: readonly string[];
  /** Runs a command in the container, and returns its standard output. @throws if it fails. */
  exec(...command: readonly string[]): Promise<string>;
}

const quoted = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`;

/** buildah with a temporary storage. Its containers use chroot, and so share this machine's network. */
export class Buildah implements AsyncDisposable {
  readonly #project = new Project();
  readonly #command: Command = [
    'buildah',
    `--root=${this.#project.path('storage')}`,
    `--runroot=${this.#project.path('state')}`,
    '--storage-driver=overlay',
  ];

  async #run(...args: readonly string[]): Promise<string> {
    return (await this.#project.sh([...this.#command, ...args].map(quoted).join(' '))).trim();
  }

  /** Rebuilds Node's slim and full images from Debian and npm, so that no image registry is needed. */
  async buildBases(): Promise<void> {
    const project = this.#project;
    const base = await this.#run('from', 'scratch');
    await project.sh('debootstrap --variant=minbase bookworm base');
    await unpack(project, `node-linux-${process.arch}@26`, 'base/usr/local');
    await unpack(project, 'npm@11', 'base/usr/local/lib/node_modules/npm');
    await project.sh(`
      for name in npm npx; do ln -s ../lib/node_modules/npm/bin/$name-cli.js base/usr/local/bin/$name; done`);
    const registry = (await project.sh('npm config get registry')).trim();
    writeFileSync(project.path('base/root/.npmrc'), `registry=${registry}\n`);
    const variables = ['PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'];
    const certificates = process.env['NODE_EXTRA_CA_CERTS'];
    if (certificates !== undefined) {
      cpSync(certificates, project.path('base/etc/extra-ca.pem'), { dereference: true });
      variables.push('NODE_EXTRA_CA_CERTS=/etc/extra-ca.pem');
    }
    await this.#run('add', base, 'base', '/');
    await this.#run('config', ...variables.map((each) => `--env=${each}`), base);
    // The user is created after `add`, because `add` gives every file to root.
    await this.#run('run', '--isolation=chroot', base, '--', 'useradd', '--create-home', '--uid=1000', 'node');
    await this.#run('commit', base, `${BASE}-slim`);

    const install = 'apt-get update && apt-get install --yes --no-install-recommends python3 make g++';
    await this.#run('run', '--isolation=chroot', base, 'sh', '-c', install);
    // SQLite compiles for minutes with optimization.
    await this.#run('config', '--env=CFLAGS=-O0', base);
    await this.#run('commit', '--rm', base, BASE);
  }

  async build(image: string, context: string, ...flags: readonly string[]): Promise<void> {
    await this.#run('bud', '--pull-never', '--isolation=chroot', '--format=docker', '-t', image, ...flags, context);
  }

  async create(image: string, env: Readonly<Record<string, string>>): Promise<Container> {
    const name = await this.#run('from', '--pull-never', `localhost/${image}`);
    const info = JSON.parse(await this.#run('inspect', '--type=image', image)) as { Docker: { config: ImageConfig } };
    const { Entrypoint, Cmd, Healthcheck } = info.Docker.config;
    const variables = Object.entries(env).map(([key, value]) => `--env=${key}=${value}`);
    const run = ['run', '--isolation=chroot', ...variables, name, '--'];
    return {
      main: [...this.#command, ...run, ...(Entrypoint ?? []), ...Cmd],
      healthCheck: Healthcheck?.Test.slice(1) ?? [],
      exec: (...command) => this.#run(...run, ...command),
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    using project = this.#project;
    await this.#run('rm', '--all');
    // The overlay driver leaves its folder mounted.
    await project.sh('if mountpoint -q storage/overlay; then umount storage/overlay; fi');
  }
}
