import { scalars, ownBytes, plainBytes } from '@lolraft/proto-kit/internal';
import type { ServiceResponse, StreamItem } from '@lolraft/raft-core';
import { MAX_WINDOW, ProtocolError } from '@lolraft/raft-core/client/internal';
import { checkInteger } from '../arguments.js';
import { inRange } from '../protobuf/check.js';
import { type proto } from '../protobuf/generated.js';
import { memberIdFromWire, memberIdToWire } from './member-id.js';
import { settingsFromProto, settingsToProto } from './settings-codec.js';
import { statusFromProto, statusToProto } from './status-codec.js';

type ResponseFields = Omit<proto.Reply.$Properties, 'id' | 'error' | 'result'>;
type ItemFields = Pick<proto.StreamItem.$Properties, 'status' | 'snapshotPart' | 'invokeItem'>;

/** @throws {InvalidArgumentError} on input that a decoder would reject. */
export function responseToProto(response: ServiceResponse): ResponseFields {
  switch (response.type) {
    case 'write':
      return response.value === undefined
        ? { write: { index: response.index, onlyCommitted: true } }
        : { write: { index: response.index, value: response.value, refused: response.refused ?? null } };
    case 'query':
      return { query: { index: response.index, value: response.value } };
    case 'status':
      return { status: { status: statusToProto(response.status) } };
    case 'takeSnapshot':
      return { takeSnapshot: { index: response.index, size: response.size, erased: response.erased ?? null } };
    case 'changeMembership':
      return { changeMembership: { index: response.index, replica: response.replica ?? null } };
    case 'transferLeadership':
      return { transferLeadership: { leader: memberIdToWire(response.leader), term: response.term } };
    case 'tune':
      return { tune: { settings: settingsToProto(response.settings) } };
    case 'session': {
      const { session, index, ttl, window } = response;
      return { session: { session, index, ttl, window: checkInteger('window', window, 1, MAX_WINDOW) } };
    }
    case 'raiseClusterVersion':
      return { raiseClusterVersion: { index: response.index } };
    case 'invoke':
      return { invoke: { value: response.value } };
  }
}

/** Throws `InvalidArgumentError` on an id or a setting that is not valid, otherwise `ProtocolError`. */
export function responseFromProto(m: ResponseFields): ServiceResponse {
  if (m.write) {
    const { index, value, onlyCommitted, refused } = scalars(m.write);
    if (onlyCommitted) return { type: 'write', index, value: undefined };
    const bytes = ownBytes(plainBytes(value));
    return refused ? { type: 'write', index, value: bytes, refused } : { type: 'write', index, value: bytes };
  }
  if (m.query) {
    const { index, value } = scalars(m.query);
    return { type: 'query', index, value: ownBytes(plainBytes(value)) };
  }
  if (m.status) return { type: 'status', status: statusFromProto(m.status.status) };
  if (m.takeSnapshot) {
    const { index, size, erased } = scalars(m.takeSnapshot);
    return { type: 'takeSnapshot', index, size, ...(erased && { erased }) };
  }
  if (m.changeMembership) {
    const { index, replica } = scalars(m.changeMembership);
    return { type: 'changeMembership', index, ...(replica > 0 && { replica }) };
  }
  if (m.transferLeadership) {
    const { leader, term } = scalars(m.transferLeadership);
    return { type: 'transferLeadership', leader: memberIdFromWire(leader), term };
  }
  if (m.tune) return { type: 'tune', settings: settingsFromProto(m.tune.settings ?? []) };
  if (m.session) {
    const { session, index, ttl, window } = scalars(m.session);
    return { type: 'session', session, index, ttl, window: inRange('a window', window, 1, MAX_WINDOW) };
  }
  if (m.raiseClusterVersion) return { type: 'raiseClusterVersion', index: scalars(m.raiseClusterVersion).index };
  if (m.invoke) return { type: 'invoke', value: ownBytes(plainBytes(scalars(m.invoke).value)) };
  throw new ProtocolError('a reply has no result that this build knows');
}

/** @throws {InvalidArgumentError} on input that a decoder would reject. */
export function itemToProto(item: StreamItem): ItemFields {
  switch (item.type) {
    case 'status':
      return { status: { status: statusToProto(item.status) } };
    case 'snapshotPart': {
      const { index, size, offset, bytes: data } = item;
      checkInteger('the end of a part', offset + data.length, 0, size);
      return { snapshotPart: { index, size, offset, data } };
    }
    case 'invokeItem':
      return { invokeItem: { value: item.bytes } };
  }
}

/** Throws `InvalidArgumentError` on an id that is not valid, otherwise `ProtocolError`. */
export function itemFromProto(m: ItemFields): StreamItem {
  if (m.status) return { type: 'status', status: statusFromProto(m.status.status) };
  if (m.snapshotPart) {
    const { index, size, offset, data } = scalars(m.snapshotPart);
    if (offset + data.length > size)
      throw new ProtocolError(`a part of a snapshot ends at ${offset + data.length}, beyond its ${size} bytes`);
    return { type: 'snapshotPart', index, size, offset, bytes: ownBytes(plainBytes(data)) };
  }
  if (m.invokeItem) return { type: 'invokeItem', bytes: ownBytes(plainBytes(scalars(m.invokeItem).value)) };
  throw new ProtocolError('an item has no content that this build knows');
}
