import { ProtocolError } from '@lolraft/raft-core';
import { checkFields, isText, isUserChange } from './check-change.js';
import type { UserChange, UserRefusal } from './user-change.js';

/** No protobuf message begins with this byte, so no command, query or response of the store does. */
const MARK = 0;
const LENGTH_AT = 1;
const HEAD_BYTES = 5;

/** A node's signed statement of which user sent a request; see `Users`. */
export interface UserProof {
  readonly user: string;
  readonly revision: number;
  readonly seal: string;
}

/** Wraps a command or query while users are enabled. For a change of users, it has no content. */
export interface Envelope {
  /** Absent if users were not enabled on the node that wrote the envelope. */
  readonly voucher?: UserProof;
  /** Replaces a command of the store. */
  readonly change?: UserChange;
}

/** The result of a change of users, or the reason why a request in an envelope was rejected. */
export interface UserResponse {
  /** The store's revision. */
  readonly revision: number;
  readonly refused?: UserRefusal;
}

/** The layout: the mark, the length of the JSON (32 bits, little-endian), the envelope as JSON, and the content. */
function encode(head: object, content: Uint8Array): Uint8Array {
  const text = Buffer.from(JSON.stringify(head));
  const bytes = new Uint8Array(HEAD_BYTES + text.length + content.length);
  bytes[0] = MARK;
  new DataView(bytes.buffer).setUint32(LENGTH_AT, text.length, true);
  bytes.set(text, HEAD_BYTES);
  bytes.set(content, HEAD_BYTES + text.length);
  return bytes;
}

export function encodeEnvelope(envelope: Envelope, content: Uint8Array = new Uint8Array()): Uint8Array {
  return encode(envelope, content);
}

export function encodeUserResponse(response: UserResponse): Uint8Array {
  return encode(response, new Uint8Array());
}

/**
 * Returns undefined if the bytes have no envelope. The content is a view.
 * @throws {ProtocolError} if this build cannot decode the envelope.
 */
export function openEnvelope(
  bytes: Uint8Array,
): { readonly envelope: Envelope; readonly content: Uint8Array } | undefined {
  const parts = open(bytes);
  if (parts === undefined) return undefined;
  if (!isEnvelope(parts.head)) throw new ProtocolError('an envelope says what this build does not know');
  return { envelope: parts.head, content: parts.content };
}

function isEnvelope(head: unknown): head is Envelope {
  return checkFields(head, {
    voucher: (value) => value === undefined || isUserProof(value),
    change: (value) => value === undefined || isUserChange(value),
  });
}

function isUserProof(value: unknown): boolean {
  return checkFields(value, { user: isText, revision: Number.isSafeInteger, seal: isText });
}

/** Undefined for an ordinary response of the store. @throws {ProtocolError} */
export function decodeUserResponse(bytes: Uint8Array): UserResponse | undefined {
  return open(bytes)?.head as UserResponse | undefined;
}

function open(bytes: Uint8Array): { readonly head: unknown; readonly content: Uint8Array } | undefined {
  if (bytes.length === 0 || bytes[0] !== MARK) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const end = bytes.length < HEAD_BYTES ? Infinity : HEAD_BYTES + view.getUint32(LENGTH_AT, true);
  if (end > bytes.length) throw new ProtocolError('an envelope is cut short');
  try {
    return { head: JSON.parse(Buffer.from(bytes.subarray(HEAD_BYTES, end)).toString()), content: bytes.subarray(end) };
  } catch (error) {
    throw new ProtocolError('an envelope is not JSON', error);
  }
}
