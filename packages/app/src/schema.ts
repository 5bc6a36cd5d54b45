import { AppError, MAX_APP_DETAILS, printable } from '@lolraft/raft-core/client/internal';
import type { StandardSchemaV1 } from '@standard-schema/spec';
import type { Schemas } from './declaration.js';
import { handlePromises } from './dropped-promises.js';
import { bugError, errorMessage } from './errors.js';
import { decode } from './state/codec.js';

/** The maximum number of issues in an error message. */
const MAX_ISSUES = 5;
/** @limit Characters of the message of one issue in the data of `INVALID_INPUT`. */
const MAX_ISSUE_MESSAGE = 500;

/** By the error of `checkInput`: the promise of its schema. It rejects with what the schema has thrown. */
export const schemaResults = new WeakMap<object, Promise<unknown>>();

type SchemaLimit = (name: string, text: string, check: () => unknown) => unknown;

/** The time limit of the node that runs these schemas. Many parts of a node check inputs, and clients share them. */
export const schemaLimits = new WeakMap<Schemas, SchemaLimit>();

/** Like `checkInput`, within the time limit. @param text the encoded input. */
export function checkEncoded(schemas: Schemas, name: string, text: string, input = decode(text)): unknown {
  const check = (): unknown => checkInput(schemas, name, input);
  const limit = schemaLimits.get(schemas);
  return limit === undefined ? check() : limit(name, text, check);
}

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
 * @throws {AppError} `INVALID_INPUT`, with the data `{ issues: [{ path, message }] }`.
 */
export function checkInput(schemas: Schemas, name: string, input: unknown): unknown {
  const schema = own(schemas, name);
  if (schema === undefined) return input;
  let isAsync = false;
  // Zod drops the promise of its first, synchronous attempt. Its caller gets the error below.
  const result = handlePromises(
    () => schema['~standard'].validate(input),
    (error) => {
      if (!isAsync)
        process.emitWarning(`a promise of the schema of ${name} has failed: ${printable(errorMessage(error))}`);
    },
  );
  if (result instanceof Promise) {
    isAsync = true;
    // Zod also returns a promise if a transform throws. Without a handler, its rejection would end the process.
    result.catch(() => undefined);
    const why =
      schema['~standard'].vendor === 'yup'
        ? 'is from Yup, which validates asynchronously: use a synchronous library, such as Zod or Valibot'
        : 'has thrown for this input, or is asynchronous';
    const error = bugError('INVALID_INPUT', `the schema of ${name} ${why}`);
    schemaResults.set(error, result);
    throw error;
  }
  // Standard Schema counts any falsy value as success.
  if (!result.issues) return result.value;
  const texts = result.issues.slice(0, MAX_ISSUES).map((issue) => {
    const path = pathOf(issue);
    return path.length === 0 ? issue.message : `${path.join('.')}: ${issue.message}`;
  });
  const message = errorMessage(`the input of ${name} is not valid: ${texts.join('; ')}`);
  throw new AppError('INVALID_INPUT', message, { data: { issues: firstIssues(result.issues) } });
}

function pathOf({ path }: StandardSchemaV1.Issue): (string | number)[] {
  // `map` would not do, because the path of ArkType is a subclass of Array.
  return Array.from(path ?? [], (step) => {
    const key = typeof step === 'object' ? step.key : step;
    return typeof key === 'number' ? key : String(key);
  });
}

/** As many issues as fit in the data of an error. Other fields of an issue may hold the input, and are left out. */
function firstIssues(all: readonly StandardSchemaV1.Issue[]): object[] {
  const issues: object[] = [];
  let bytes = '{"issues":[]}'.length;
  for (const each of all) {
    const issue = { path: pathOf(each), message: errorMessage(each).slice(0, MAX_ISSUE_MESSAGE) };
    bytes += new TextEncoder().encode(JSON.stringify(issue)).length + 1;
    if (bytes > MAX_APP_DETAILS) break;
    issues.push(issue);
  }
  return issues;
}
