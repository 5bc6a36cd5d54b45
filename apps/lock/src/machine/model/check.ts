import type { CheckpointSessions, Command, Want } from './commands.js';
import { isNamespace, isPositive, isSessionId } from './ids.js';
import { MAX_LIST, type Query } from './queries.js';
import {
  MAX_EXPIRY_BATCH,
  MAX_PARTIES,
  MAX_PERMITS,
  MAX_QUOTAS,
  MAX_TTL_MS,
  MIN_TTL_MS,
  QUOTA_NAMES,
} from './quotas.js';

/**
 * The most checkpoints that one command sets, and the most that it clears. Equals the batch size of the
 * `Checkpointer`.
 */
export const MAX_CHECKPOINT_BATCH = 1_024;

/** Matches a lone surrogate, which UTF-8 cannot encode. */
const LONE_SURROGATE = /\p{Surrogate}/u;

/** The length in UTF-8 bytes. */
export function sizeOf(text: string): number {
  return Buffer.byteLength(text);
}

function validateText(what: string, text: string, min: number, max: number): string | undefined {
  // Each character takes at least one byte, so a string with too many characters need not be encoded.
  const size = text.length > max ? text.length : sizeOf(text);
  if (size < min || size > max) return `${what} must be ${min} to ${max} bytes, not ${size}`;
  return LONE_SURROGATE.test(text) ? `${what} is not Unicode` : undefined;
}

const validateName = (name: string): string | undefined => validateText('a name', name, 1, MAX_QUOTAS.nameBytes);

function validateNamespace(namespace: string): string | undefined {
  if (isNamespace(namespace)) return undefined;
  return 'a namespace is 1 to 63 letters, digits, "-", "_" or ".", the first a letter or digit';
}

function validateSession(session: string): string | undefined {
  return isSessionId(session) ? undefined : 'a session id is 32 lower-case hexadecimal digits';
}

function validateInteger(what: string, value: number, min: number, max: number): string | undefined {
  if (Number.isSafeInteger(value) && value >= min && value <= max) return undefined;
  return `${what} must be a whole number from ${min} to ${max}, not ${value}`;
}

const NO_LIMIT = Number.MAX_SAFE_INTEGER;

/** An `acquire` or `leave` request must not be below the floor. A request being released or cancelled may be. */
function validateFloor(command: Extract<Command, { readonly floor: number }>): string | undefined {
  const max = 'want' in command || command.type === 'leave' ? command.request : NO_LIMIT;
  return validateInteger('floor', command.floor, 0, max);
}

function validateValue({ length }: Uint8Array): string | undefined {
  return length > MAX_QUOTAS.valueBytes ? `a value must be at most ${MAX_QUOTAS.valueBytes} bytes` : undefined;
}

function validateWant(want: Want): string | undefined {
  switch (want.kind) {
    case 'semaphore':
      return (
        validateInteger('permits', want.permits, 1, MAX_PERMITS) ??
        validateInteger('weight', want.weight, 1, want.permits)
      );
    case 'election':
      return validateValue(want.value);
    case 'barrier':
      return validateInteger('parties', want.parties, 1, MAX_PARTIES);
    case 'mutex':
    case 'rwlock':
      return undefined;
  }
}

/** Returns why a command is invalid in any state, or undefined if it is valid. */
export function findFault(command: Command): string | undefined {
  if ('session' in command) {
    const fault = validateSession(command.session);
    if (fault !== undefined) return fault;
  }
  if ('request' in command) {
    const fault = validateInteger('a request id', command.request, 1, NO_LIMIT);
    if (fault !== undefined) return fault;
  }
  if ('floor' in command) {
    const fault = validateFloor(command);
    if (fault !== undefined) return fault;
  }
  if ('name' in command) {
    const fault = validateName(command.name);
    if (fault !== undefined) return fault;
  }
  if ('namespace' in command) {
    const fault = validateNamespace(command.namespace);
    if (fault !== undefined) return fault;
  }
  if ('token' in command && !isPositive(command.token)) return 'a token is a whole number from 1';
  switch (command.type) {
    case 'openSession':
      return (
        validateText('an owner', command.owner, 0, MAX_QUOTAS.ownerBytes) ??
        validateInteger('ttlMs', command.ttlMs, MIN_TTL_MS, MAX_TTL_MS)
      );
    case 'expireSessions':
      return validateExpiry(command.term, command.sessions);
    case 'checkpointSessions':
      return validateCheckpoints(command);
    case 'acquire':
    case 'acquireSeparately':
      return validateWant(command.want);
    case 'proclaim':
      return validateValue(command.value);
    case 'setQuotas': {
      const { quotas } = command;
      if (quotas === undefined) return undefined;
      return QUOTA_NAMES.map((name) => validateInteger(name, quotas[name], 0, MAX_QUOTAS[name])).find(
        (fault) => fault !== undefined,
      );
    }
    case 'closeSession':
    case 'release':
    case 'releaseToken':
    case 'leave':
    case 'cancel':
    case 'break':
    case 'upgrade':
      return undefined;
  }
}

function validateExpiry(
  term: number,
  sessions: readonly { readonly session: string; readonly epoch: number }[],
): string | undefined {
  if (sessions.length === 0 || sessions.length > MAX_EXPIRY_BATCH)
    return `a command expires 1 to ${MAX_EXPIRY_BATCH} sessions`;
  if (new Set(sessions.map(({ session }) => session)).size !== sessions.length) return 'a session is named twice';
  return (
    validateInteger('term', term, 1, NO_LIMIT) ??
    sessions
      .map(({ session, epoch }) => validateSession(session) ?? validateInteger('epoch', epoch, 1, NO_LIMIT))
      .find((fault) => fault !== undefined)
  );
}

function validateCheckpoints({ term, clock, sessions, cleared }: CheckpointSessions): string | undefined {
  if (Math.max(sessions.length, cleared.length) > MAX_CHECKPOINT_BATCH)
    return `a command sets at most ${MAX_CHECKPOINT_BATCH} checkpoints, and clears at most as many`;
  return [
    validateInteger('term', term, 1, NO_LIMIT),
    validateInteger('clock', clock, 0, NO_LIMIT),
    ...sessions.map(
      ({ session, epoch, deadline }) =>
        validateSession(session) ??
        validateInteger('epoch', epoch, 1, NO_LIMIT) ??
        validateInteger('deadline', deadline, 0, NO_LIMIT),
    ),
    ...cleared.map(validateSession),
  ].find((fault) => fault !== undefined);
}

/** Returns why a query is invalid in any state, or undefined if it is valid. */
export function findQueryFault(query: Query): string | undefined {
  if ('session' in query) {
    const fault = validateSession(query.session);
    if (fault !== undefined) return fault;
  }
  if ('namespace' in query) {
    const fault = validateNamespace(query.namespace);
    if (fault !== undefined) return fault;
  }
  if ('name' in query) {
    const fault = validateName(query.name);
    if (fault !== undefined) return fault;
  }
  if ('limit' in query) {
    const fault = validateInteger('limit', query.limit, 1, MAX_LIST);
    if (fault !== undefined) return fault;
  }
  if ('token' in query && !isPositive(query.token)) return 'a token is a whole number from 1';
  if ('request' in query && !isPositive(query.request)) return 'a request id is a whole number from 1';
  if ('after' in query) return validateText('after', query.after, 0, MAX_QUOTAS.nameBytes);
  return undefined;
}
