import { parseArgs, type ParseArgsConfig } from 'node:util';

/** Invalid command-line arguments. */
export class UsageError extends Error {}

type Options = NonNullable<ParseArgsConfig['options']>;
type Values<T extends Options> = ReturnType<typeof parseArgs<{ args: string[]; strict: true; options: T }>>['values'];

/** Parses options, and rejects unknown options and positional arguments. @throws {UsageError} */
export function parseOptionsOnly<const T extends Options>(args: readonly string[], options: T): Values<T> {
  try {
    return parseArgs({ args: [...args], strict: true, options }).values;
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error));
  }
}

export interface Range {
  readonly min: number;
  readonly max: number;
  readonly whole?: boolean;
}

/** @throws {UsageError} that names the option and its valid range. */
export function numberIn(name: string, text: string, { min, max, whole = false }: Range): number {
  const value = text.trim() === '' ? NaN : Number(text);
  if (!(value >= min && value <= max) || (whole && !Number.isSafeInteger(value))) {
    throw new UsageError(`${name} must be ${whole ? 'an integer' : 'a number'} from ${min} to ${max}, not "${text}"`);
  }
  return value;
}
