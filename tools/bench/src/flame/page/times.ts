// Sums over a call tree. All times are microseconds.
import type { Frame } from '../model.js';

export interface FunctionTime {
  readonly frame: Frame;
  self: number;
  total: number;
}

export function selfTime({ value, children }: Frame): number {
  return children.reduce((rest, child) => rest - child.value, value);
}

export function labelOf({ name, location }: Frame): string {
  return `${name} ${location}`.trim();
}

/** Whether the name or the file contains the text, in any case. */
export function matches(frame: Frame, text: string): boolean {
  return text !== '' && labelOf(frame).toLowerCase().includes(text.toLowerCase());
}

/** The time in the matching frames below `parent`. A match within another match counts once. */
export function matchedTime(parent: Frame, isMatch: (frame: Frame) => boolean): number {
  return parent.children.reduce((sum, frame) => sum + (isMatch(frame) ? frame.value : matchedTime(frame, isMatch)), 0);
}

/** The times of each function over all its callers, by descending self time. Recursion counts once in `total`. */
export function functionTimes(root: Frame): FunctionTime[] {
  const times = new Map<string, FunctionTime>();
  const stack = new Set<string>();
  const visit = (frame: Frame): void => {
    const key = labelOf(frame);
    const time = times.get(key) ?? { frame, self: 0, total: 0 };
    times.set(key, time);
    time.self += selfTime(frame);
    const isOutermost = !stack.has(key);
    if (isOutermost) time.total += frame.value;
    stack.add(key);
    frame.children.forEach(visit);
    if (isOutermost) stack.delete(key);
  };
  root.children.forEach(visit);
  return [...times.values()].sort((a, b) => b.self - a.self);
}
