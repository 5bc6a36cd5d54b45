import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { makeDataFolder } from '@lolraft/tool-process-kit';
import { BenchError } from '../errors.js';
import { compileModule } from './compile.js';

const CHECK = fileURLToPath(new URL('check.js', import.meta.url));
const LOAD_TIMEOUT_MS = 60_000;

/**
 * Compiles a user's module, and checks in a child process that it loads. Resolves with the folder for `loadModule`,
 * which is removed when this process exits.
 * @throws {BenchError}
 */
export async function prepareModule(name: string): Promise<string> {
  const file = path.resolve(name);
  const { path: folder } = makeDataFolder(undefined, 'module');
  await compileModule(file, folder);
  const { status, stderr } = spawnSync(process.execPath, ['--enable-source-maps', CHECK, folder], {
    stdio: ['ignore', 'ignore', 'pipe'],
    encoding: 'utf8',
    timeout: LOAD_TIMEOUT_MS,
    killSignal: 'SIGKILL',
  });
  if (status === 0) return folder;
  const reason =
    stderr.trim() || `its top-level code must finish within ${LOAD_TIMEOUT_MS / 1000} s, and must not exit`;
  throw new BenchError('INVALID_MODULE', `cannot load ${file}: ${reason}`);
}
