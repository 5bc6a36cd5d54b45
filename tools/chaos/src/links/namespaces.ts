// A run with packet loss is the first process of its own network, mount and PID namespaces. However it ends, the
// kernel then removes its devices, rules, mounts and processes.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { type Command, makeDataFolder } from '@lolraft/tool-process-kit';

const MARKER = 'LOL_CHAOS_ISOLATED';
const PROGRAMS = ['unshare', 'nsenter', 'ip', 'nft', 'vde_switch', 'wirefilter'];
const UNSHARE = ['--net', '--mount-proc', '--pid', '--fork', '--kill-child'];

/** This machine cannot run a network in namespaces. */
export class MissingRequirementError extends Error {
  readonly code = 'MISSING_REQUIREMENT';

  constructor(cause: string) {
    super(
      `${cause}. --lossy needs Linux, root, /dev/net/tun, ` +
        "and Debian's util-linux, iproute2, nftables, vde-switch and vde-wirefilter",
    );
  }
}

/** Returns the output of a command. @throws with its error output if it fails. */
export function execute([program, ...args]: Command): string {
  return execFileSync(program, args, { encoding: 'utf8', stdio: 'pipe' });
}

/** Whether `rerunIsolated` has started this process. */
export function isIsolated(): boolean {
  return process.pid === 1 && process.env[MARKER] !== undefined;
}

/** @throws unless the network namespace is new. Only there is even the loopback device down. */
export function checkNetworkIsUnused(): void {
  if (isIsolated() && execute(['ip', 'link', 'show', 'up']) === '') return;
  throw new Error('a lossy network needs a new network namespace: start it with npm run chaos -- --lossy');
}

function checkRequirements(): void {
  const folders = process.env['PATH']?.split(path.delimiter) ?? [];
  const missing = PROGRAMS.filter((program) => !folders.some((folder) => existsSync(path.join(folder, program))));
  if (missing.length > 0) throw new MissingRequirementError(`not on the PATH: ${missing.join(', ')}`);
  const probe = spawnSync('unshare', [...UNSHARE, 'ip', 'tuntap', 'add', 'probe', 'mode', 'tap'], { encoding: 'utf8' });
  if (probe.status !== 0) throw new MissingRequirementError(probe.error?.message ?? probe.stderr.trim());
}

/**
 * Runs this program again in new namespaces, with its own temporary folder, and returns its exit code.
 * @throws {MissingRequirementError}
 */
export async function rerunIsolated(): Promise<number> {
  checkRequirements();
  const folder = makeDataFolder(undefined, 'lossy');
  const child = spawn('unshare', [...UNSHARE, process.execPath, ...process.execArgv, ...process.argv.slice(1)], {
    env: { ...process.env, [MARKER]: '1', TMPDIR: folder.path },
    stdio: 'inherit',
  });
  process.prependOnceListener('exit', () => child.kill('SIGKILL'));
  await once(child, 'exit');
  return child.exitCode ?? 1;
}
