import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundleModules } from './quick-program.js';

const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));

interface Manifest {
  readonly name: string;
  readonly exports: Record<string, string | { default: string }>;
}

function linkAll(from: string, to: string, except: readonly string[]): void {
  mkdirSync(to, { recursive: true });
  for (const name of readdirSync(from))
    if (!except.includes(name)) symlinkSync(path.join(from, name), path.join(to, name));
}

async function create(): Promise<string> {
  const entries: Record<string, string> = {};
  const names = readdirSync(path.join(ROOT, 'packages'));
  const packages = names.map((name) => {
    const folder = path.join(ROOT, 'packages', name);
    const manifest = JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8')) as Manifest;
    for (const [i, target] of Object.values(manifest.exports).entries()) {
      if (typeof target === 'string') continue;
      entries[`node_modules/${manifest.name}/entry-${i}`] = path.join(folder, target.default);
      target.default = `./entry-${i}.mjs`;
    }
    return { folder, manifest };
  });
  const modules = path.join(await bundleModules(entries), 'node_modules');
  linkAll(path.join(ROOT, 'node_modules'), modules, ['lolraft', '@lolraft']);
  for (const { folder, manifest } of packages) {
    linkAll(folder, path.join(modules, manifest.name), ['package.json']);
    writeFileSync(path.join(modules, manifest.name, 'package.json'), JSON.stringify(manifest));
  }
  return modules;
}

let created: Promise<string> | undefined;

/**
 * A folder `node_modules` with lol's libraries bundled, for tests that write programs and start them many times. It
 * exists until this process exits.
 */
export function quickModules(): Promise<string> {
  return (created ??= create());
}
