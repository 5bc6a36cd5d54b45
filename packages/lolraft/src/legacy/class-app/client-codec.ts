import { AppError, InvalidArgumentError, jsonCodec, RaftError, errorMessage } from '@lolraft/raft-core/client/internal';
import { findJsonChange, pathText } from './values.js';
import type { Warn } from './warnings.js';

const json = jsonCodec<unknown, unknown>();

/** Errors that come after `apply` has run. Nodes of older builds send them without their outcome. */
const AFTER_APPLY: readonly string[] = ['APPLY_FAILED', 'ASYNC_APPLY', 'BAD_ANSWER'];

/**
 * A value with a JSON form, such as a Date, is sent with a warning: working programs rely on that form.
 * @throws {InvalidArgumentError} if JSON would lose a part of a command.
 */
export function encodeRequest(what: 'command' | 'query', value: unknown, warn: Warn): Uint8Array {
  const change = findJsonChange(value);
  const where = change === undefined ? '' : `${pathText(what, change.path)} is ${change.kind}`;
  if (change?.isLost === true && what === 'command')
    throw new InvalidArgumentError(
      `${where}, which JSON does not hold: use plain objects, arrays, strings and numbers`,
    );
  let bytes: Uint8Array;
  try {
    bytes = json[what].encode(value);
  } catch (error) {
    if (error instanceof RaftError) throw error;
    throw new InvalidArgumentError(`the ${what} is no JSON: ${where === '' ? errorMessage(error) : where}`);
  }
  if (change !== undefined) warn(what, () => `${where}, and the app gets its JSON form instead: send plain JSON`);
  return bytes;
}

/** @throws {AppError} if the response encodes an error. */
export function decodeResponse(bytes: Uint8Array): unknown {
  try {
    return json.response.decode(bytes);
  } catch (error) {
    if (error instanceof AppError && AFTER_APPLY.includes(error.appCode))
      throw new AppError(error.appCode, error.message, { outcome: 'unknown' });
    throw error;
  }
}

export function decodeQueryResult(bytes: Uint8Array): unknown {
  return json.answer.decode(bytes);
}
