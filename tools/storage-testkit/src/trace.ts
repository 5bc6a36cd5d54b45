import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** One system call that has ended and made something durable, or a mark that the program wrote. */
export type TraceEvent = { readonly mark: string } | { readonly synced: string; readonly call: string };

/** Whether system calls can be traced here. */
export function canTrace(): boolean {
  return spawnSync('strace', ['-f', '-o', '/dev/null', 'true']).status === 0;
}

/** Runs a program under strace. Returns its syncs, `O_DSYNC` writes and marks, in order of completion. */
export function trace(output: string, program: readonly string[]): TraceEvent[] {
  const calls = 'trace=openat,fdatasync,fsync,write,pwrite64,pwritev,pwritev2';
  spawnSync('strace', ['-f', '-y', '-s', '64', '-e', calls, '-o', output, process.execPath, ...program], {
    stdio: 'ignore',
  });
  const begun = new Map<string, string>();
  const durable = new Set<string>();
  const events: TraceEvent[] = [];
  for (const line of readFileSync(output, 'utf8').split('\n')) {
    const { pid = '', rest = '' } = /^(?<pid>\d+) +(?<rest>.*)$/.exec(line)?.groups ?? {};
    if (rest.endsWith('<unfinished ...>')) {
      begun.set(pid, rest);
      continue;
    }
    const call = rest.startsWith('<...') ? (begun.get(pid) ?? '') + rest : rest;
    const mark = /^write\(1<.*"MARK (?<mark>.*)\\n"/.exec(call)?.groups?.['mark'];
    if (mark !== undefined) events.push({ mark });
    const opened = /^openat\(.*O_DSYNC.* = \d+<(?<file>[^>]*)>/.exec(call)?.groups?.['file'];
    if (opened !== undefined) durable.add(opened);
    const { name = '', file = '' } = /^(?<name>\w+)\(\d+<(?<file>[^>]*)>/.exec(call)?.groups ?? {};
    if (name.endsWith('sync') || (name.startsWith('pwrite') && durable.has(file)))
      events.push({ synced: file, call: name });
  }
  return events;
}

/** For each step with this name, the files made durable between its two marks, in order. */
export function syncedDuring(events: readonly TraceEvent[], step: string): string[][] {
  const all: string[][] = [];
  let current: string[] | undefined;
  for (const event of events) {
    if ('synced' in event) {
      current?.push(event.synced);
      continue;
    }
    if (event.mark === `begin ${step}`) current = [];
    if (event.mark === `end ${step}` && current !== undefined) all.push(current);
    if (event.mark === `end ${step}`) current = undefined;
  }
  return all;
}
