import process from 'node:process';
import type { Lock } from '@lolraft/lock-client';

/** A critical section, by the clock that all processes of a machine have in common (milliseconds). */
export interface Section {
  readonly lock: string;
  readonly token: number;
  /** The first and last time at which the holder saw the lock as held. It was held throughout. */
  readonly start: number;
  readonly end: number;
  /** Whether the holder lost the lock instead of releasing it. */
  readonly isLost: boolean;
}

function now(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}

/** Holds the lock until `isOver` or until it is lost. Undefined if it was lost before the first check. */
export async function hold(lock: Lock, isOver: () => boolean): Promise<Section | undefined> {
  // Always read the clock before checking the lock, so that the lock was certainly held at that time.
  const start = now();
  if (!lock.isHeld) return undefined;
  const { name, token } = lock;
  let end = start;
  for (;;) {
    const looked = now();
    if (!lock.isHeld) return { lock: name, token, start, end, isLost: true };
    end = looked;
    if (isOver()) return { lock: name, token, start, end, isLost: false };
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
}

/** Finds violations: two holders at once, a duplicate token, or a token below an earlier holder's. */
export function problemsOf(sections: readonly Section[]): string[] {
  const problems: string[] = [];
  const last = new Map<string, Section>();
  for (const section of [...sections].sort((a, b) => a.start - b.start)) {
    const { lock, token, start } = section;
    const before = last.get(lock);
    if (before !== undefined) {
      if (start <= before.end) problems.push(`${lock}: ${token} began at ${start}, while ${before.token} was held`);
      if (token <= before.token) problems.push(`${lock}: ${token} came after ${before.token}`);
    }
    if (before === undefined || section.end > before.end) last.set(lock, section);
  }
  return problems;
}
