import { makeDataFolder } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, cpSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { PROGRAM } from '../support/program.js';

const MODULE = 'k8s.io/apiserver@v0.37.2';
/** The packages whose tests start etcd. */
const PACKAGES = ['pkg/storage/etcd3', 'pkg/storage/storagebackend/factory', 'pkg/storage/cacher'] as const;
/**
 * This test of Kubernetes uses a mock instead of etcd. It panics if its cache is ready for a moment, which ends the
 * tests of its package.
 */
const SKIPPED = '^TestWatchNotHangingOnStartupFailure$';
const SERVER = fileURLToPath(new URL('../../../test/etcd/programs/kubernetes/testserver.go', import.meta.url));
const DOCUMENT = new URL('../../../../../docs/reference/etcd.md', import.meta.url);

interface Outcome {
  /** Such as "12 of 13", by package. */
  readonly passed: Readonly<Record<string, string>>;
  readonly failed: readonly string[];
}

/** What "go test -json" writes on each line, as far as it is used. */
interface GoTestEvent {
  readonly Action: string;
  readonly Package?: string;
  readonly Test?: string;
  readonly Output?: string;
}

/** The directory of the Go module, which is fetched if needed; undefined if Go or the module is unavailable. */
function findModule(): string | undefined {
  const { status, stdout } = spawnSync('go', ['mod', 'download', '-json', MODULE], { encoding: 'utf8' });
  return status === 0 ? (JSON.parse(stdout) as { readonly Dir: string }).Dir : undefined;
}

/** Copies the module, since Go's cache is read-only, and makes its tests start kvs instead of etcd. */
function adapt(module: string, copy: string): void {
  cpSync(module, copy, { recursive: true });
  spawnSync('chmod', ['-R', 'u+w', copy]);
  copyFileSync(SERVER, path.join(copy, 'pkg/storage/etcd3/testserver/test_server.go'));
  // The tests need one file of this package. The others would have all clients of Kubernetes compiled too.
  const flowControl = path.join(copy, 'pkg/util/flowcontrol');
  for (const name of readdirSync(flowControl))
    if (name.endsWith('.go') && name !== 'apf_context.go') rmSync(path.join(flowControl, name));
}

/** Runs the tests. A test with subtests counts only if it fails by itself. */
async function run(folder: string): Promise<Outcome> {
  const flags = ['-json', '-p', '1', '-vet=off', '-count', '1', '-timeout', '60m', '-skip', SKIPPED];
  const child = spawn('go', ['test', ...flags, ...PACKAGES.map((name) => `./${name}`)], {
    cwd: folder,
    env: { ...process.env, KVS_PROGRAM: PROGRAM },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(child, 'close');
  const output = new Map<string, string>();
  const results = new Map<string, string>();
  for await (const line of createInterface(child.stdout)) {
    const { Action, Package = '', Test = '', Output = '' } = JSON.parse(line) as GoTestEvent;
    const name = `${Package.replace(/^k8s.io\/apiserver\//, '')} ${Test}`;
    output.set(name, (output.get(name) ?? '') + Output);
    if (Test !== '' && /^(pass|fail)$/.test(Action)) results.set(name, Action);
  }
  await ended;
  const counted = [...results].filter(([name, result]) => {
    const parts = [...results].filter(([other]) => other.startsWith(`${name}/`));
    return parts.length === 0 || (result === 'fail' && parts.every(([, its]) => its === 'pass'));
  });
  const failed = counted.flatMap(([name, result]) => (result === 'fail' ? [name] : []));
  for (const name of failed) console.log(`--- ${name}\n${output.get(name) ?? ''}`);
  const passed = PACKAGES.map((name) => {
    const own = counted.filter(([test]) => test.startsWith(`${name} `));
    expect(own, output.get(`${name} `)).to.not.deep.equal([]);
    return [name, `${String(own.filter(([, result]) => result === 'pass').length)} of ${String(own.length)}`] as const;
  });
  return { passed: Object.fromEntries(passed), failed: failed.map((name) => name.replace(/^.* /, '')).sort() };
}

/** What docs/reference/etcd.md says. */
function documented(): Outcome {
  const [, section = ''] = readFileSync(DOCUMENT, 'utf8').split('\n## Kubernetes\n');
  const [text = ''] = section.split('\n## ');
  expect(text).to.include(MODULE.replace('@', ' '));
  return {
    passed: Object.fromEntries(
      [...text.matchAll(/^\| `(pkg[^`]+)` \|.*\| (\d+ of \d+) \|$/gm)].map(([, name = '', share = '']) => [
        name,
        share,
      ]),
    ),
    failed: [...text.matchAll(/^\| `(Test[^`]+)`/gm)].map(([, name = '']) => name).sort(),
  };
}

describe('the storage tests of Kubernetes', function () {
  this.timeout(7_200_000);

  it('pass with kvs as docs/reference/etcd.md says', async function () {
    // Go needs many minutes to compile them.
    const module = process.env['LOL_KUBERNETES'] === undefined ? undefined : findModule();
    if (module === undefined) {
      console.log('      skipped: LOL_KUBERNETES is not set (see npm run soak), or there is no Go, or no such module');
      this.skip();
    }
    const folder = makeDataFolder(undefined, 'kubernetes');
    try {
      const copy = path.join(folder.path, 'apiserver');
      adapt(module, copy);
      const outcome = await run(copy);
      for (const [name, share] of Object.entries(outcome.passed)) console.log(`      ${name}: ${share} passed`);
      expect(outcome).to.deep.equal(documented());
    } finally {
      folder.remove();
    }
  });
});
