import { readFileSync } from 'node:fs';

/** The resources that a process has used so far. */
export interface ProcessUsage {
  /** Seconds of CPU, user and system. */
  readonly cpu: number;
  /** Bytes of resident memory now. */
  readonly rss: number;
}

/** One process's resource use in a window. A field is undefined if the system does not report it. */
export interface ResourceUse {
  /** Seconds of CPU. */
  readonly cpu: number | undefined;
  /** Bytes of resident memory at the end. */
  readonly rss: number | undefined;
}

/** The tick rate of /proc (`USER_HZ`). It is the same on every architecture that Node runs on. */
export const TICKS_PER_SECOND = 100;

/** Undefined if the system has no /proc, or the process has exited. */
export function processUsage(pid: number): ProcessUsage | undefined {
  try {
    return {
      cpu: parseStat(readFileSync(`/proc/${pid}/stat`, 'utf8')) / TICKS_PER_SECOND,
      rss: parseRss(readFileSync(`/proc/${pid}/status`, 'utf8')),
    };
  } catch (error) {
    if (error instanceof Error && 'code' in error && (error.code === 'ENOENT' || error.code === 'ESRCH'))
      return undefined;
    throw error;
  }
}

/**
 * Bytes that a process has passed to write calls, for files and sockets. Needs /proc. Its `write_bytes` would count a
 * whole large page of the cache for each small write.
 */
export function bytesWritten(pid: number): number {
  return Number(/^wchar: (\d+)$/m.exec(readFileSync(`/proc/${pid}/io`, 'utf8'))?.[1]);
}

/** The most bytes of resident memory that a process has had. Needs /proc. */
export function peakRss(pid: number): number {
  return Number(/^VmHWM:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) * 1024;
}

/** Ticks of user and system time in /proc/PID/stat. The process name may itself contain spaces and parentheses. */
export function parseStat(text: string): number {
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  return Number(fields[11]) + Number(fields[12]);
}

/** Bytes of VmRSS in /proc/PID/status; 0 for a process that has just ended. */
export function parseRss(text: string): number {
  const match = /^VmRSS:\s+(\d+) kB$/m.exec(text);
  return match === null ? 0 : Number(match[1]) * 1024;
}

/** Total busy seconds of all CPUs of this machine. Undefined outside Linux. */
export function machineBusy(): number | undefined {
  if (process.platform !== 'linux') return undefined;
  return parseBusy(readFileSync('/proc/stat', 'utf8')) / TICKS_PER_SECOND;
}

/** Ticks of the first line of /proc/stat that are neither idle nor waiting for a disk; stolen ones count as busy. */
export function parseBusy(text: string): number {
  const [, user = 0, nice = 0, system = 0, , , irq = 0, softirq = 0, steal = 0] = (text.split('\n')[0] ?? '')
    .split(/ +/)
    .map(Number);
  return user + nice + system + irq + softirq + steal;
}
