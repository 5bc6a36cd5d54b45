import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { symlinkSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = new URL('../../../../../', import.meta.url);
export const bin = (name: string): string => fileURLToPath(new URL(`apps/${name}/bin/${name}.cjs`, ROOT));
const PROGRAMS = ['kvs', 'lock', 'raftctl'];

/** Links the programs into a folder, as an installation does in the PATH. */
export function linkPrograms(folder: string, programs: readonly string[] = PROGRAMS): void {
  for (const program of programs) symlinkSync(bin(program), path.join(folder, program));
}

/** The time that leftover processes get to exit. */
const GRACE_MS = 10_000;

export interface Ran {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** Signals a script's leftover processes. Send SIGTERM first, so that they can end their own children. */
export function endGroup({ pid }: ChildProcess, signal: 'SIGTERM' | 'SIGKILL'): void {
  try {
    if (pid !== undefined) process.kill(-pid, signal);
  } catch (error) {
    // The process group is already empty.
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

/** Runs a script up to its first failing command, in a folder with `kvs`, `lock` and `raftctl` in the PATH. */
export async function runShell(
  script: string,
  folder: string,
  timeout: number,
  env: Readonly<Record<string, string>> = {},
): Promise<Ran> {
  linkPrograms(folder);
  // A separate process group, so that all its processes can be ended.
  const shell = spawn('bash', ['-eu', '-o', 'pipefail', '-c', script], {
    cwd: folder,
    // Other programs parse the output, so it must have no colours.
    env: { ...process.env, FORCE_COLOR: '0', ...env, PATH: `${folder}:${process.env['PATH'] ?? ''}` },
    detached: true,
  });
  let [out, err] = ['', ''];
  shell.stdout.setEncoding('utf8').on('data', (text: string) => (out += text));
  shell.stderr.setEncoding('utf8').on('data', (text: string) => (err += text));
  const closed = once(shell, 'close');
  const tooLong = setTimeout(() => shell.kill(), timeout);
  await once(shell, 'exit');
  clearTimeout(tooLong);
  endGroup(shell, 'SIGTERM');
  const tooLate = setTimeout(() => {
    endGroup(shell, 'SIGKILL');
    // A process outside the group may still hold the pipes open.
    for (const stream of [shell.stdout, shell.stderr]) stream.destroy();
  }, GRACE_MS);
  await closed;
  clearTimeout(tooLate);
  endGroup(shell, 'SIGKILL');
  return { code: shell.exitCode, out, err };
}
