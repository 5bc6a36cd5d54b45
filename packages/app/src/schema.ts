import { AppError } from '@lolraft/raft-core/client/internal';
import type { StandardSchemaV1 } from '@standard-schema/spec';
import type { Schemas } from './declaration.js';
import { handlePromises } from './dropped-promises.js';
import { errorMessage } from './errors.js';

/** The maximum number of issues in an error message. */
const MAX_ISSUES = 5;

/** Declares an effect whose input has the type `T`, without a check at run time. */
export function effect<T = undefined>(): StandardSchemaV1<T> {
  return { '~standard': { version: 1, vendor: 'lolraft', validate: (value) => ({ value: value as T }) } };
}

export function isSchema(value: unknown): boolean {
  return typeof (value as Partial<StandardSchemaV1> | null | undefined)?.['~standard']?.validate === 'function';
}

/** The own property of that name. Names come from clients, so inherited ones such as `toString` do not count. */
export function own<T>(record: Readonly<Record<string, T>>, name: string): T | undefined {
  return Object.hasOwn(record, name) ? record[name] : undefined;
}

/**
 * Returns the output of the schema of that name, or the input if there is no such schema.
 * @throws {AppError} `INVALID_INPUT`
 */
export function checkInput(schemas: Schemas, name: string, input: unknown): unknown {
  const schema = own(schemas, name);
  if (schema === undefined) return input;
  let isAsync = false;
  // Zod drops the promise of its first, synchronous attempt. Its caller gets the error below.
  const result = handlePromises(
    () => schema['~standard'].validate(input),
    (error) => {
      if (!isAsync) process.emitWarning(`a promise of the schema of ${name} has failed: ${errorMessage(error)}`);
    },
  );
  if (result instanceof Promise) {
    isAsync = true;
    // Zod also returns a promise if a transform throws. Without a handler, its rejection would end the process.
    result.catch(() => undefined);
    throw new AppError('INVALID_INPUT', `the schema of ${name} has thrown for this input, or is asynchronous`);
  }
  if (result.issues === undefined) return result.value;
  const issues = result.issues.slice(0, MAX_ISSUES).map(({ path = [], message }) => {
    const steps = path.map((step) => String(typeof step === 'object' ? step.key : step));
    return steps.length === 0 ? message : `${steps.join('.')}: ${message}`;
  });
  throw new AppError('INVALID_INPUT', errorMessage(`the input of ${name} is not valid: ${issues.join('; ')}`));
}
