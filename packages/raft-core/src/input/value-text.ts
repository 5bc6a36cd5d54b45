const MAX_QUOTED = 80;

/** A user's text, for a message. */
export function quoted(text: string): string {
  return JSON.stringify(text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED)}...` : text);
}

/** Ends a message about a wrong value, as in ", not null". It omits strings and objects, which may be secret. */
export function butNot(value: unknown): string {
  if (typeof value === 'number' || typeof value === 'boolean' || value === null) return `, not ${value}`;
  if (value instanceof Promise) return ', not a promise: await it';
  // Such as the value of an environment variable.
  if (typeof value === 'string' && /^(\d+|true|false)$/.test(value)) return ', not a string';
  return value === '' ? ', not an empty string' : '';
}
