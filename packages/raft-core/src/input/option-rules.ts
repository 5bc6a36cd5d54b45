import { InvalidArgumentError } from '../model/errors.js';
import { checkOptionNames, REQUIRED } from '../model/option-names.js';
import { toMilliseconds } from './duration.js';
import { butNot, quoted } from './value-text.js';

export type Warn = (text: string) => void;

/** Checks the value of an option, and returns it in the form that lol uses. @throws {InvalidArgumentError} */
export type Rule<T> = (value: unknown, name: string, warn: Warn) => T;

/**
 * A rule for each option of `Input`, so that an option without one does not compile. `Checked` has the options as the
 * rules return them.
 */
export type OptionRules<Input, Checked = Input> = {
  readonly [N in keyof Input]-?: Partial<Pick<Input, N>> extends Pick<Input, N>
    ? Rule<Checked[N & keyof Checked] | undefined>
    : { readonly required: Rule<Checked[N & keyof Checked]> };
};

interface ReadSettings {
  readonly warn: Warn;
  /** See `checkOptionNames`. */
  readonly only?: boolean;
  /** Whether `null` and `false` are checked as values, because a user may mean "none" by them, and not the default. */
  readonly exact?: boolean;
  /** Precedes the names of nested options in messages, such as `backup.`. */
  readonly prefix?: string;
}

/**
 * Checks the names and values of options. Returns a copy with the known options that are set.
 * @param what The owner of the options, for messages.
 * @throws {InvalidArgumentError}
 */
export function readOptions<Input, Checked>(
  what: string,
  options: unknown,
  rules: OptionRules<Input, Checked>,
  { warn, only = false, exact = false, prefix = '' }: ReadSettings,
): Checked {
  const input = anObject(options ?? {}, prefix === '' ? `the options of ${what}` : what, warn);
  const entries = Object.entries<Rule<unknown> | { readonly required: Rule<unknown> }>(rules);
  const names = Object.fromEntries(entries.map(([name, each]) => [name, 'required' in each ? REQUIRED : true]));
  checkOptionNames<object>(what, input, names, { only });
  const checked: Record<string, unknown> = {};
  for (const [name, each] of entries) {
    if (input[name] === undefined || (!exact && !('required' in each) && isUnset(input[name], each))) continue;
    const value = ('required' in each ? each.required : each)(input[name], prefix + name, warn);
    if (value !== undefined) checked[name] = value;
  }
  return checked as Checked;
}

/** `null` and `false` mean "not set", as in `isEnabled && value`, unless false is a value of the option. */
export function isUnset(value: unknown, rule?: Rule<unknown>): boolean {
  return value === undefined || value === null || (value === false && rule !== aBoolean);
}

/** A rule that returns the value as it is. @param expected continues "NAME must be". */
export function rule<T>(expected: string, accepts: (value: unknown) => boolean): Rule<T> {
  return (value, name) => {
    if (accepts(value)) return value as T;
    throw new InvalidArgumentError(`${name} must be ${expected}${butNot(value)}`);
  };
}

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Promise);
}

export function hasMethods(value: unknown, ...methods: readonly string[]): boolean {
  return methods.every((method) => typeof (Object(value) as Record<string, unknown>)[method] === 'function');
}

export const anObject: Rule<Readonly<Record<string, unknown>>> = rule('an object', isObject);
export const aBoolean: Rule<boolean> = rule('true or false', (value) => typeof value === 'boolean');
export const aString: Rule<string> = rule('a string', (value) => typeof value === 'string');

/** The rule for a duration. It returns milliseconds. */
export const aDuration: Rule<number> = (value, name, warn) =>
  rule<number>(
    "a number of milliseconds above 0, or a time such as '30s'",
    (milliseconds) => Number.isFinite(milliseconds) && Number(milliseconds) > 0,
  )(toMilliseconds(value, name), name, warn);

export function oneOf<const T extends string>(...choices: readonly T[]): Rule<T> {
  return (value, name) => {
    if (choices.includes(value as T)) return value as T;
    const found = typeof value === 'string' ? `, not ${quoted(value)}` : butNot(value);
    throw new InvalidArgumentError(
      `${name} must be '${choices.slice(0, -1).join("', '")}' or '${choices.at(-1)}'${found}`,
    );
  };
}
