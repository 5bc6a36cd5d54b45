import { AppError } from '../../model/errors.js';

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/**
 * The prefix of an error response. It is not valid UTF-8, JSON or protobuf. The code, a line feed and the message
 * follow.
 */
const ERROR_PREFIX = new Uint8Array([0xff, 0xfe, ...encoder.encode('lol app error\n')]);

/**
 * Stands before the code if the outcome is `unknown`. It is the byte order mark, because the `TextDecoder` of older
 * clients drops that: they read the same code and message.
 */
const UNKNOWN_OUTCOME = '\uFEFF';

/** The byte that separates an error's message from its data. UTF-8 never has this byte. */
const DATA_MARK = 0xff;

/** Encodes an app error as a command's response, without details or data. The bytes are the same on every replica. */
export function encodeError({ appCode, message, outcome }: AppError): Uint8Array {
  const text = encoder.encode(`${outcome === 'unknown' ? UNKNOWN_OUTCOME : ''}${appCode}\n${message}`);
  const bytes = new Uint8Array(ERROR_PREFIX.length + text.length);
  bytes.set(ERROR_PREFIX);
  bytes.set(text, ERROR_PREFIX.length);
  return bytes;
}

/** Encodes an error with its data, only for a client that asks: older ones would take the data for message text. */
export function encodeErrorWithData(error: AppError): Uint8Array {
  const plain = encodeError(error);
  return error.data === undefined ? plain : Uint8Array.from([...plain, DATA_MARK, ...error.details]);
}

/**
 * The number of response bytes that replicas compare. Excludes an error's message and data, which may depend on the JS
 * engine and on the build.
 */
export function comparedLength(response: Uint8Array): number {
  if (!isError(response)) return response.length;
  const codeEnd = response.indexOf(0x0a, ERROR_PREFIX.length);
  return codeEnd < 0 ? response.length : codeEnd;
}

export function isError(bytes: Uint8Array): boolean {
  return bytes[0] === ERROR_PREFIX[0] && ERROR_PREFIX.every((byte, i) => bytes[i] === byte);
}

/** The code and outcome of an error response. */
export function errorHead(bytes: Uint8Array): Pick<AppError, 'appCode' | 'outcome'> {
  const code = decoder.decode(bytes.subarray(ERROR_PREFIX.length, comparedLength(bytes)));
  const outcome = code.startsWith(UNKNOWN_OUTCOME) ? 'unknown' : 'not_applied';
  return { appCode: code.replace(UNKNOWN_OUTCOME, ''), outcome };
}

/** Returns a command's response unchanged. @throws {AppError} if the response encodes an error. */
export function unwrapResponse(bytes: Uint8Array): Uint8Array {
  if (!isError(bytes)) return bytes;
  const mark = bytes.indexOf(DATA_MARK, ERROR_PREFIX.length);
  const end = mark < 0 ? bytes.length : mark;
  const [, ...message] = decoder.decode(bytes.subarray(ERROR_PREFIX.length, end)).split('\n');
  const { appCode, outcome } = errorHead(bytes);
  throw new AppError(appCode, message.join('\n'), {
    outcome,
    details: bytes.subarray(end + 1),
  });
}
