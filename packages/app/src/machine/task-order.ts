import { compareStrings } from '../state/keys.js';

/** The fields of a `Task` that decide its order. */
export interface TaskPosition {
  readonly due: number;
  readonly sequence: number;
  readonly id: string;
  readonly key: string;
}

export function byDueDate(a: TaskPosition, b: TaskPosition): number {
  return a.due - b.due || a.sequence - b.sequence || compareStrings(a.id, b.id) || compareStrings(a.key, b.key);
}
