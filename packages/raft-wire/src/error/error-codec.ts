import { WireReader, WireWriter } from '@lolraft/proto-kit';
import { asReader, scalars } from '@lolraft/proto-kit/internal';
import type { LeaderHint, NodeId, Outcome } from '@lolraft/raft-core';
import {
  copyBytes,
  MAX_APP_DETAILS,
  MAX_WINDOW,
  ProtocolError,
  parseStoredMemberName,
  storedMemberName,
} from '@lolraft/raft-core/client/internal';
import { bounded, inRange, present } from '../protobuf/check.js';
import { decoding } from '../protobuf/decoding.js';
import { proto } from '../protobuf/generated.js';
import { cutText } from '../protobuf/text.js';
import { reasonFromProto, reasonToProto } from './reason-codec.js';
import { CODE, type WireError } from './wire-error.js';

const MAX_MESSAGE_BYTES = 4096;
const MAX_HINT_BYTES = 1536;

const OUTCOMES: Readonly<Record<Outcome, proto.Outcome>> = {
  not_applied: proto.Outcome.OUTCOME_NOT_APPLIED,
  unknown: proto.Outcome.OUTCOME_UNKNOWN,
};

/** Encodes an error. Its message is cut to 4,096 bytes of UTF-8. */
export function encodeError(error: WireError): Uint8Array {
  const writer = new WireWriter(256);
  proto.RaftError.encode(errorToProto(error), writer);
  return writer.take();
}

/** @throws {ProtocolError} if the bytes are malformed, or a field has an invalid form or length. */
export function decodeError(bytes: Uint8Array): WireError {
  return decoding('an error', () => errorFromProto(proto.RaftError.decode(asReader(new WireReader(bytes)))));
}

export function errorToProto(error: WireError): proto.RaftError.$Properties {
  const { code, message, outcome, retryable, leader, index, app, sessionWindow } = error;
  return {
    code,
    message: cutText(message, MAX_MESSAGE_BYTES),
    outcome: OUTCOMES[outcome],
    retryable,
    leader: leader === undefined ? null : hintToProto(leader),
    index: index ?? null,
    reason: reasonToProto(error),
    ...(app === undefined ? undefined : { app }),
    ...(sessionWindow === undefined ? undefined : { sessionWindow }),
  };
}

/** @throws {ProtocolError} */
export function errorFromProto(message: proto.RaftError.$Properties | null | undefined): WireError {
  const m = present('the error', message);
  const { code, message: text, outcome, retryable } = scalars(m);
  if (!CODE.test(code)) throw new ProtocolError('the code of an error is not 1 to 64 capitals, digits or "_"');
  return {
    code,
    message: bounded('the message of an error', text, MAX_MESSAGE_BYTES),
    // Any other outcome is treated as unknown.
    outcome: outcome === proto.Outcome.OUTCOME_NOT_APPLIED ? 'not_applied' : 'unknown',
    retryable,
    leader: m.leader ? hintFromProto(m.leader) : undefined,
    index: m.index ?? undefined,
    ...reasonFromProto(m.reason),
    ...(m.app ? { app: appFromProto(m.app) } : undefined),
    // 0 means absent, because a window is at least 1.
    ...(m.sessionWindow
      ? { sessionWindow: inRange('the window of a session', m.sessionWindow, 1, MAX_WINDOW) }
      : undefined),
  };
}

function appFromProto(m: proto.AppError.$Properties): NonNullable<WireError['app']> {
  const { code, details } = scalars(m);
  if (!CODE.test(code)) throw new ProtocolError('the app\'s code of an error is not 1 to 64 capitals, digits or "_"');
  if (details.length > MAX_APP_DETAILS) throw new ProtocolError(`an error has ${details.length} bytes of details`);
  return { code, details: copyBytes(details) };
}

function hintToProto({ id, address }: LeaderHint): proto.LeaderHint.$Properties {
  // A hint names a member as a status does. Its id may be any text, which must arrive unchanged.
  const name = storedMemberName(id as NodeId);
  const sent = parseStoredMemberName(name) === id ? name : id;
  return { id: cutText(sent, MAX_HINT_BYTES), address: cutText(address, MAX_HINT_BYTES) };
}

function hintFromProto(m: proto.LeaderHint.$Properties): LeaderHint {
  const { id, address } = scalars(m);
  return {
    id: parseStoredMemberName(bounded('the id of a leader', id, MAX_HINT_BYTES) as NodeId),
    address: bounded('the address of a leader', address, MAX_HINT_BYTES),
  };
}
