import { warnOnce } from '../internal/warn-once.js';

/** A property, so that it survives a spread. */
const FORWARDED = Symbol('forwarded options');

/** The options of every call, read and write of a client. Several packages accept them. */
export const CALLER_OPTIONS = { signal: true, timeout: true, traceparent: true, tracestate: true };
export const READ_OPTIONS = { ...CALLER_OPTIONS, level: true };
export const WRITE_OPTIONS = { ...CALLER_OPTIONS, idempotent: true };

type Fields = Readonly<Record<PropertyKey, unknown>>;

/** An instance of a class, such as an `AbortController`, can serve as options. Its other fields are no mistakes. */
function isPlain(value: unknown): value is Fields {
  if (typeof value !== 'object' || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

/**
 * The part of `checkOptionNames` that refuses nothing. It warns once for each `what` and name, and is cheap enough for
 * the options of a call.
 * @param known Has each option as a key. If its value is an object, that has the names of the nested options.
 */
export function warnOfUnknownOptions<T extends object>(
  what: string,
  options: T | undefined,
  known: NoInfer<Readonly<Record<keyof T, unknown>>>,
  advice?: string,
): void {
  for (const name in options) {
    const nested: unknown = known[name as keyof T];
    if (nested === true) continue;
    if (!isPlain(options)) return;
    const value: unknown = options[name];
    if (isPlain(nested) && isPlain(value)) warnOfUnknownOptions(`${name} of ${what}`, value, nested);
    else if (!(FORWARDED in options) && value !== undefined && !Object.hasOwn(known, name))
      warnOnce(`${what} has no option ${JSON.stringify(name)}`, advice ?? `there are ${Object.keys(known).join(', ')}`);
  }
}

/** Marks checked options that lol passes to a function that knows only some of them, so that it does not warn. */
export function forwarded<T extends object | undefined>(options: T): T {
  // Most calls have no options, and need no copy.
  for (const _ in options)
    return !isPlain(options) || FORWARDED in options ? options : { [FORWARDED]: true, ...options };
  return options;
}
