import { certificatesIn, type Pem } from './tls.js';

const WARNING_PERIOD_MS = 14 * 86_400_000;

/** When the first of these certificates expires, in milliseconds since 1970. Infinity if there is none. */
export function certificateEnd(pem: Pem | readonly Pem[] | undefined): number {
  return Math.min(...certificatesIn(pem).map(({ validTo }) => Date.parse(validTo)));
}

/** Undefined until 14 days before `end`. */
export function expiryWarning(subject: string, end: number, advice: string): string | undefined {
  const left = end - Date.now();
  if (left > WARNING_PERIOD_MS) return undefined;
  return `${subject} ${left > 0 ? 'expires' : 'expired'} at ${new Date(end).toISOString().slice(0, 19)}Z: ${advice}`;
}
