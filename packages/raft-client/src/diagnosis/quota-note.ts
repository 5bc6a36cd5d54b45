// A status carries its notes as text, which released nodes write and released command lines print. So this form is
// part of the protocol. Its writer and its reader are both here.

export interface QuotaNote {
  /** False if the store is only nearly full. */
  readonly isFull: boolean;
  /** Such as `9 of 10 MiB`, without parentheses. */
  readonly size: string;
  /** Without semicolons, which separate the notes of a status. */
  readonly advice: string;
}

export function quotaState(isFull: boolean): string {
  return `the store is ${isFull ? 'full, and refuses puts' : 'nearly full'}`;
}

export function formatQuotaNote({ isFull, size, advice }: QuotaNote): string {
  return `${quotaState(isFull)} (${size}): ${advice}`;
}

/** Undefined for any other note. */
export function parseQuotaNote(note: string): QuotaNote | undefined {
  const [, state, size = '', advice = ''] = /^([^(]*) \(([^)]*)\): ([^;]*)$/.exec(note) ?? [];
  const isFull = state === quotaState(true);
  return state === quotaState(isFull) ? { isFull, size, advice } : undefined;
}
