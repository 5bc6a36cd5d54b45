import path from 'node:path';

/** Node flags that make a process write a CPU profile to `file` on exit. */
export function profilingFlags(file: string): string[] {
  return ['--cpu-prof', '--cpu-prof-dir', path.dirname(file), '--cpu-prof-name', path.basename(file)];
}
