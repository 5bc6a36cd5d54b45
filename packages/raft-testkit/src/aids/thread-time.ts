import type { readFileSync } from 'node:fs';

/** Linux scheduler statistics of the calling thread: CPU time and run queue time in nanoseconds, and time slices. */
const SCHEDSTAT = '/proc/thread-self/schedstat';

// Loaded lazily, because the rest of this package also runs in a browser.
const files = (): { readFileSync: typeof readFileSync } => process.getBuiltinModule('node:fs');

let supported: boolean | undefined;

/** Whether the system reports CPU time per thread. If not, `threadTime` covers all threads of the process. */
export function hasPerThreadTime(): boolean {
  return (supported ??= process.platform === 'linux' && read() > 0);
}

/** CPU time of the calling thread, in milliseconds. */
export function threadTime(): number {
  // Call this first: it makes the kernel account for the time since its last tick, which the file would lack.
  const { user, system } = process.cpuUsage();
  return hasPerThreadTime() ? read() : (user + system) / 1000;
}

/** Returns 0 if the file is missing or empty: kernels can be built without it. */
function read(): number {
  try {
    return Number(files().readFileSync(SCHEDSTAT, 'latin1').split(' ')[0]) / 1e6;
  } catch (error) {
    if (isUnavailable(error)) return 0;
    throw error;
  }
}

function isUnavailable(error: unknown): boolean {
  return error instanceof Error && 'code' in error && (error.code === 'ENOENT' || error.code === 'EACCES');
}
