import { InvalidArgumentError } from './errors.js';

/** The unit of a numeric setting. */
export type SettingUnit =
  | 'ms'
  | 'bytes'
  | 'bytes/s'
  | 'entries'
  | 'messages'
  | 'calls'
  | 'snapshots'
  | 'sessions'
  | 'commands'
  | 'responses'
  | 'permille'
  | 'phi'
  | 'factor';

/** The valid values of a setting. Drives validation, listings and the documentation. */
export type SettingDefinition =
  /** From `min` to `max`, inclusive. A `max` of `Infinity` allows disabling the limit. */
  | {
      readonly kind: 'number';
      readonly unit: SettingUnit;
      readonly min: number;
      readonly max: number;
      readonly whole?: boolean;
    }
  | { readonly kind: 'switch' }
  | { readonly kind: 'choice'; readonly choices: readonly string[] };

/** A definition for each property of `T`. */
export type SettingDefinitions<T> = { readonly [N in keyof T]-?: SettingDefinition };

/** The `max` of a setting that may be any size except `Infinity`. */
export const FINITE = Number.MAX_SAFE_INTEGER;

/** @throws {InvalidArgumentError} describing the valid values. */
export function checkSettingValue(name: string, definition: SettingDefinition, value: unknown): void {
  const must = (what: string): never => {
    const type = typeof value === 'string' && definition.kind !== 'choice' ? ' as a string' : '';
    throw new InvalidArgumentError(`${name} must be ${what}, not ${String(value)}${type}`);
  };
  switch (definition.kind) {
    case 'switch':
      if (typeof value !== 'boolean') must('true or false');
      return;
    case 'choice':
      if (typeof value !== 'string' || !definition.choices.includes(value)) must(definition.choices.join(' or '));
      return;
    case 'number': {
      const { min, max, whole = false } = definition;
      const isNumber = whole ? Number.isSafeInteger(value) : typeof value === 'number' && !Number.isNaN(value);
      const number = whole ? 'an integer' : 'a number';
      if (isNumber && Number(value) >= min && Number(value) <= max) return;
      must(max >= FINITE ? `${number} of at least ${min}` : `${number} from ${min} to ${max}`);
    }
  }
}

/** @throws {InvalidArgumentError} on the first invalid value. */
export function checkSettings<T extends object>(definitions: SettingDefinitions<T>, values: T): void {
  for (const name of Object.keys(values) as (keyof T & string)[])
    if (Object.hasOwn(definitions, name)) checkSettingValue(name, definitions[name], values[name]);
}
