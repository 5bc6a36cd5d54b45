declare const brand: unique symbol;

/** 128 random bits chosen by the client, as 32 lower-case hexadecimal digits. */
export type SessionId = string & { readonly [brand]: 'SessionId' };

/**
 * Identifies a request within its session: a positive integer that the client never reuses. A retry with the same id
 * gets the outcome of the original request.
 */
export type RequestId = number & { readonly [brand]: 'RequestId' };

/**
 * Fencing token: see `takeToken`. A later grant of the same object has a larger token, even if the object
 * was deleted in between. Only shared holders that were granted together have the same token.
 */
export type Token = number & { readonly [brand]: 'Token' };

const SESSION = /^[0-9a-f]{32}$/;
const NAMESPACE = /^[A-Za-z0-9][A-Za-z0-9_.-]{0,62}$/;

export function isSessionId(value: string): value is SessionId {
  return SESSION.test(value);
}

/** Whether `value` is 1 to 63 letters, digits, `-`, `_` or `.`, starting with a letter or digit. */
export function isNamespace(value: string): boolean {
  return NAMESPACE.test(value);
}

/** Whether `value` is an integer from 1 to 2^53 - 1, the range of request ids, tokens and indexes. */
export function isPositive(value: number): boolean {
  return Number.isSafeInteger(value) && value > 0;
}
