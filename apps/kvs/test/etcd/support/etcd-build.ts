import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';

const MODULE = 'go.etcd.io/etcd/server/v3';

/** Builds a release of etcd in an empty folder. Go verifies and caches the sources and what it has compiled. */
export function buildEtcd(version: string, folder: string): string {
  const main = `package main\nimport ("os"; "${MODULE}/etcdmain")\nfunc main() { etcdmain.Main(os.Args) }\n`;
  writeFileSync(path.join(folder, 'main.go'), main);
  writeFileSync(path.join(folder, 'go.mod'), `module etcd\nrequire ${MODULE} v${version}\n`);
  execFileSync('go', ['build', '-mod=mod', '-o', 'etcd', '.'], { cwd: folder, stdio: 'pipe' });
  return path.join(folder, 'etcd');
}
