import { InvalidArgumentError } from './errors.js';
import { warnOfUnknownOptions } from './unknown-options.js';

/** Marks a required option in `OptionNames`. */
export const REQUIRED: unique symbol = Symbol('required');

/** Maps each option of `T` to `REQUIRED`, or to any value if it is optional. The compiler checks completeness. */
export type OptionNames<T> = {
  readonly [N in keyof T]-?: Partial<Pick<T, N>> extends Pick<T, N> ? unknown : typeof REQUIRED;
};

/**
 * Rejects misspelled and missing options, which no compiler catches in plain JavaScript.
 *
 * An unknown name only causes a warning unless it resembles an option that is not set, because an object may have
 * extra properties. With `only`, all unknown names are rejected.
 * @param what The owner of the options, for error messages.
 * @throws {InvalidArgumentError} naming the intended or missing option.
 */
export function checkOptionNames<T extends object>(
  what: string,
  options: T | undefined,
  known: OptionNames<T>,
  { only = false }: { readonly only?: boolean } = {},
): void {
  const names = Object.keys(known);
  const isSet = (name: string): boolean =>
    (options as Readonly<Record<string, unknown>> | undefined)?.[name] !== undefined;
  for (const name of Object.keys(options ?? {})) {
    if (Object.hasOwn(known, name) || !isSet(name)) continue;
    const suggestion = closest(
      name,
      names.filter((each) => !isSet(each)),
    );
    if (suggestion !== undefined)
      throw new InvalidArgumentError(`${what} has no option ${JSON.stringify(name)}: did you mean ${suggestion}?`);
    if (only)
      throw new InvalidArgumentError(`${what} has no option ${JSON.stringify(name)}: there are ${names.join(', ')}`);
  }
  const missing = names.filter(
    (name) => !isSet(name) && (known as Readonly<Record<string, unknown>>)[name] === REQUIRED,
  );
  if (missing.length > 0) throw new InvalidArgumentError(`${what} needs ${missing.join(', ')}`);
  // The values of `known` may be anything, so they do not name nested options.
  if (!only) warnOfUnknownOptions<object>(what, options, Object.fromEntries(names.map((name) => [name, true])));
}

/** The closest name that `name` could be a typo of, allowing one edit per three letters. */
export function closest(name: string, names: readonly string[]): string | undefined {
  let best: string | undefined;
  let least = Infinity;
  for (const each of names) {
    const edits = distance(name.toLowerCase(), each.toLowerCase());
    const allowed = Math.max(1, Math.floor(Math.min(name.length, each.length) / 3));
    if (edits <= allowed && edits < least) [best, least] = [each, edits];
  }
  return best;
}

/** Edit distance: insertions, deletions, substitutions and adjacent transpositions. */
function distance(from: string, to: string): number {
  let before: number[] = [];
  let last = Array.from({ length: to.length + 1 }, (_, i) => i);
  for (let i = 1; i <= from.length; i++) {
    const row = [i];
    for (let j = 1; j <= to.length; j++) {
      const isSame = from[i - 1] === to[j - 1];
      const at = (line: readonly number[], column: number): number => line[column] ?? Infinity;
      let cost = Math.min(at(last, j) + 1, at(row, j - 1) + 1, at(last, j - 1) + (isSame ? 0 : 1));
      if (i > 1 && j > 1 && from[i - 1] === to[j - 2] && from[i - 2] === to[j - 1])
        cost = Math.min(cost, at(before, j - 2) + 1);
      row.push(cost);
    }
    [before, last] = [last, row];
  }
  return last[to.length] ?? 0;
}
