import { decodeWith, encodeWith, lendEncoded, scalars } from '@lolraft/proto-kit/internal';
import { ProtocolError } from '@lolraft/raft-core';
import type { Command, GuardedRequest, LeaseCheckpointRequest, LeaseExpireRequest } from '../model/requests.js';
import { proto } from './generated.js';
import { deleteRangeFromProto, putFromProto, txnFromProto, txnToProto } from './operation-codec.js';
import { decodePut } from './put-codec.js';
import { REQUEST_BOUNDS } from './request-bounds.js';

/** @throws {InvalidArgumentError} if a number is not an integer from 0 to 2^53 - 1. */
export function encodeCommand(command: Command): Uint8Array {
  return encodeWith((writer) => proto.Command.encode(toProto(command), writer));
}

/**
 * Calls `use` with the encoded command. The bytes are valid only during that call.
 * @throws {InvalidArgumentError} as `encodeCommand`.
 */
export function lendCommand<T>(command: Command, use: (bytes: Uint8Array) => T): T {
  return lendEncoded((writer) => proto.Command.encode(toProto(command), writer), use);
}

function toProto(command: Command): proto.Command.$Properties {
  switch (command.type) {
    case 'put':
      return { put: command };
    case 'deleteRange':
      return { deleteRange: command };
    case 'txn':
      return { txn: txnToProto(command) };
    case 'compact':
      return { compact: command };
    case 'setRetention':
      return { setRetention: command };
    case 'guarded':
      return { guarded: { ...command.guard, ...changeToProto(command.change) } };
    case 'leaseGrant':
      return { leaseGrant: command };
    case 'leaseRevoke':
      return { leaseRevoke: command };
    case 'leaseExpire':
      return { leaseExpire: { term: command.term, leases: [...command.leases] } };
    case 'leaseCheckpoint':
      return { leaseCheckpoint: { ...command, leases: [...command.leases], cleared: [...command.cleared] } };
  }
}

function changeToProto(change: GuardedRequest['change']): proto.Guarded.$Properties {
  switch (change.type) {
    case 'put':
      return { put: change };
    case 'deleteRange':
      return { deleteRange: change };
    case 'txn':
      return { txn: txnToProto(change) };
  }
}

/**
 * Decodes a command. Its keys and values are views into `bytes`.
 * @throws {UnknownEntryError} on an unknown field, since skipping it would make replicas diverge.
 * @throws {ProtocolError} if the command is malformed.
 */
export function decodeCommand(bytes: Uint8Array): Command {
  return (
    decodePut(bytes) ??
    decodeWith('a command', bytes, REQUEST_BOUNDS, (reader) => fromProto(proto.Command.decode(reader)))
  );
}

function fromProto(command: proto.Command.$Properties): Command {
  const { put, deleteRange, txn, compact, setRetention, guarded } = command;
  if (put) return putFromProto(put);
  if (deleteRange) return deleteRangeFromProto(deleteRange);
  if (txn) return txnFromProto(txn);
  if (compact) return { type: 'compact', revision: scalars(compact).revision };
  if (setRetention) {
    const { revisions, bytes } = scalars(setRetention);
    return { type: 'setRetention', revisions, bytes };
  }
  if (guarded) return guardedFromProto(guarded);
  if (command.leaseCheckpoint) return checkpointFromProto(command.leaseCheckpoint);
  return leaseFromProto(command);
}

function leaseFromProto({ leaseGrant, leaseRevoke, leaseExpire }: proto.Command.$Properties): Command {
  if (leaseGrant) {
    const { id, ttl, alias } = scalars(leaseGrant);
    return { type: 'leaseGrant', id, ttl, ...(alias !== '' && { alias }) };
  }
  if (leaseRevoke) return { type: 'leaseRevoke', id: scalars(leaseRevoke).id };
  if (leaseExpire) return expiryFromProto(leaseExpire);
  throw new ProtocolError('it is empty');
}

function expiryFromProto(message: proto.LeaseExpire.$Properties): LeaseExpireRequest {
  const leases = (message.leases ?? []).map((one) => {
    const { id, epoch } = scalars(one);
    return { id, epoch };
  });
  return { type: 'leaseExpire', term: scalars(message).term, leases };
}

function checkpointFromProto(message: proto.LeaseCheckpoint.$Properties): LeaseCheckpointRequest {
  const { term, clock } = scalars(message);
  const leases = (message.leases ?? []).map((one) => {
    const { id, epoch, deadline } = scalars(one);
    return { id, epoch, deadline };
  });
  return { type: 'leaseCheckpoint', term, clock, leases, cleared: message.cleared ?? [] };
}

function guardedFromProto(message: proto.Guarded.$Properties): GuardedRequest {
  const { name, token } = scalars(message);
  const { put, deleteRange, txn } = message;
  const guard = { name, token };
  if (put) return { type: 'guarded', guard, change: putFromProto(put) };
  if (deleteRange) return { type: 'guarded', guard, change: deleteRangeFromProto(deleteRange) };
  if (txn) return { type: 'guarded', guard, change: txnFromProto(txn) };
  throw new ProtocolError('it guards nothing');
}
