import { spawnSync } from 'node:child_process';
import path from 'node:path';

/** The location of Debian's Go packages. etcd's client is in golang-etcd-server-dev. */
const DEBIAN_GO = '/usr/share/gocode';

/**
 * Compiles a program that uses Debian's packages for Go, which can take minutes.
 * @param folder receives the program and the build cache.
 * @returns the path of the program.
 * @throws if there is no compiler, or it fails.
 */
export function compileGo(source: string, folder: string): string {
  const program = path.join(folder, path.basename(source, '.go'));
  const { status, error, stderr } = spawnSync('go', ['build', '-o', program, source], {
    env: { GOCACHE: path.join(folder, 'cache'), ...process.env, GO111MODULE: 'off', GOPATH: DEBIAN_GO },
  });
  if (status !== 0) throw new Error(`${source} does not compile: ${error?.message ?? stderr.toString()}`);
  return program;
}
