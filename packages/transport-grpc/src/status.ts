import { Metadata, status } from '@grpc/grpc-js';
import { NotLeaderError, type ErrorCode, type RaftError } from '@lolraft/raft-core';
import { toWireError } from '@lolraft/raft-wire';
import { encodeError } from '@lolraft/raft-wire/internal';
import { asBuffer } from './methods.js';

/** The trailers of an error. The first has the complete encoded error; the others are plain text. */
export const ERROR_TRAILER = 'lol-error-bin';
export const LEADER_ID_TRAILER = 'lol-leader-id';
export const LEADER_ADDRESS_TRAILER = 'lol-leader-address';

/**
 * The status that generic gRPC clients see for each error. They retry UNAVAILABLE, so it always means "not applied",
 * and is never sent for a call that may have had an effect.
 */
const STATUS_OF: Readonly<Record<ErrorCode, status>> = {
  INVALID_ARGUMENT: status.INVALID_ARGUMENT,
  ENTRY_TOO_LARGE: status.INVALID_ARGUMENT,
  NOT_LEADER: status.FAILED_PRECONDITION,
  OVERLOADED: status.RESOURCE_EXHAUSTED,
  LEADERSHIP_LOST: status.ABORTED,
  DEADLINE_EXCEEDED: status.DEADLINE_EXCEEDED,
  ABORTED: status.CANCELLED,
  CLOSED: status.UNAVAILABLE,
  UNAVAILABLE: status.UNAVAILABLE,
  GROUP_NOT_FOUND: status.NOT_FOUND,
  GROUP_EXISTS: status.ALREADY_EXISTS,
  GROUP_REMOVED: status.FAILED_PRECONDITION,
  PROTOCOL: status.INVALID_ARGUMENT,
  CORRUPTION: status.DATA_LOSS,
  STORAGE_FAILED: status.INTERNAL,
  STORAGE_FULL: status.RESOURCE_EXHAUSTED,
  STORAGE_LOCKED: status.FAILED_PRECONDITION,
  STORAGE_FORMAT: status.FAILED_PRECONDITION,
  IDENTITY_MISMATCH: status.FAILED_PRECONDITION,
  SESSION_EXPIRED: status.FAILED_PRECONDITION,
  SEQUENCE_FORGOTTEN: status.FAILED_PRECONDITION,
  // The write has already been applied.
  RESPONSE_EVICTED: status.ALREADY_EXISTS,
  TOO_MANY_SESSIONS: status.RESOURCE_EXHAUSTED,
  CLUSTER_VERSION: status.FAILED_PRECONDITION,
  APP_VERSION: status.FAILED_PRECONDITION,
  STORE_REFUSED: status.FAILED_PRECONDITION,
  DATA_LOSS: status.DATA_LOSS,
  REMOVED: status.FAILED_PRECONDITION,
  CHANGE_IN_PROGRESS: status.FAILED_PRECONDITION,
  CONFIGURATION_CHANGED: status.ABORTED,
  QUORUM_AT_RISK: status.FAILED_PRECONDITION,
  LEARNER_BEHIND: status.FAILED_PRECONDITION,
  TRANSFER_FAILED: status.ABORTED,
  SNAPSHOT_STORE: status.INTERNAL,
  SNAPSHOT_NOT_FOUND: status.NOT_FOUND,
  SNAPSHOT_EXISTS: status.ALREADY_EXISTS,
  UNKNOWN_ENTRY: status.UNIMPLEMENTED,
  APP_FAILED: status.INTERNAL,
  // The status for "not applied". `statusOf` returns ABORTED for a retryable error, and UNKNOWN for an unknown outcome.
  APP_ERROR: status.FAILED_PRECONDITION,
  METHOD_NOT_FOUND: status.UNIMPLEMENTED,
  UNAUTHENTICATED: status.UNAUTHENTICATED,
  PERMISSION_DENIED: status.PERMISSION_DENIED,
  ALREADY_EXISTS: status.ALREADY_EXISTS,
  POSITION_GONE: status.OUT_OF_RANGE,
  FOREIGN_POSITION: status.FAILED_PRECONDITION,
  INTERNAL: status.INTERNAL,
};

/** The status and trailers of a failed call. */
export interface Failure {
  readonly code: status;
  readonly details: string;
  readonly metadata: Metadata;
}

/** The limit on the message of an encoded error. */
const MAX_MESSAGE_BYTES = 4_096;
const PRINTABLE = /^[\x20-\x7e]+$/;

/**
 * By default, clients accept 8 KiB of headers and trailers, and replace anything larger with their own error. These
 * limits leave space for the other fields. The first applies before base64, the second after percent encoding.
 */
const MAX_ERROR_BYTES = 4_736;
const MAX_DETAILS = 1_024;

/** Encodes an error. If it is too large, truncates the message rather than the app's details, which programs parse. */
function errorTrailer(error: RaftError): Buffer {
  const wire = toWireError(error);
  const bytes = encodeError(wire);
  const excess = bytes.length - MAX_ERROR_BYTES;
  if (excess <= 0) return asBuffer(bytes);
  const maxBytes = Math.max(0, Math.min(Buffer.byteLength(wire.message), MAX_MESSAGE_BYTES) - excess);
  return asBuffer(
    encodeError({ ...wire, message: truncate(wire.message, maxBytes, (character) => Buffer.byteLength(character)) }),
  );
}

/** The longest prefix that fits, without splitting a character. */
function truncate(text: string, maxBytes: number, sizeOf: (character: string) => number): string {
  let end = 0;
  let left = maxBytes;
  for (const character of text) {
    left -= sizeOf(character);
    if (left < 0) return text.slice(0, end);
    end += character.length;
  }
  return text;
}

/** The length of a character in `grpc-message`. */
function percentEncodedLength(character: string): number {
  return /^[\x20-\x24\x26-\x7e]$/.test(character) ? 1 : 3 * Buffer.byteLength(character);
}

export function failureOf(error: RaftError): Failure {
  const metadata = new Metadata();
  metadata.set(ERROR_TRAILER, errorTrailer(error));
  if (error instanceof NotLeaderError && error.leader !== undefined) {
    const { id, address } = error.leader;
    if (PRINTABLE.test(id)) metadata.set(LEADER_ID_TRAILER, id);
    if (PRINTABLE.test(address)) metadata.set(LEADER_ADDRESS_TRAILER, address);
  }
  return {
    code: statusOf(error),
    details: truncate(`${error.code}: ${error.message}`, MAX_DETAILS, percentEncodedLength),
    metadata,
  };
}

/** The gRPC status of an error. An unknown code is UNKNOWN. */
export function statusOf({ code, outcome, retryable }: Pick<RaftError, 'code' | 'outcome' | 'retryable'>): status {
  if (code === 'APP_ERROR' && outcome === 'unknown') return status.UNKNOWN;
  if (code === 'APP_ERROR' && retryable) return status.ABORTED;
  const known = Object.hasOwn(STATUS_OF, code) ? STATUS_OF[code] : status.UNKNOWN;
  return known === status.UNAVAILABLE && outcome === 'unknown' ? status.UNKNOWN : known;
}
