import { scalars, ownBytes, plainBytes } from '@lolraft/proto-kit/internal';
import type {
  InvokeDuplexRequest,
  InvokeRequest,
  QueryRequest,
  ReadLevel,
  ServiceRequest,
  SessionOperation,
  StreamRequest,
} from '@lolraft/raft-core';
import { groupId, MAX_SERVICE_NAME, MAX_WINDOW, ProtocolError } from '@lolraft/raft-core/client/internal';
import { inRange, MAX_INT32 } from '../protobuf/check.js';
import { proto } from '../protobuf/generated.js';
import { Names } from '../protobuf/names.js';
import { printable, checkInteger } from '../arguments.js';
import { memberIdFromWire, memberIdToWire } from './member-id.js';
import { addReplicaFromProto, addReplicaToProto, changesFromProto, changesToProto } from './membership-codec.js';
import { wantedFromProto, wantedToProto } from './settings-codec.js';

/** The steps of an erasure, indexed by their numbers on the wire. */
const ERASURE_STEPS = [undefined, 'leader', 'replica', 'host'] as const;

type Request = ServiceRequest | StreamRequest;
type RequestFields = Pick<
  proto.Call.$Properties,
  | 'write'
  | 'query'
  | 'status'
  | 'watchStatus'
  | 'takeSnapshot'
  | 'readSnapshot'
  | 'changeMembership'
  | 'transferLeadership'
  | 'tune'
  | 'session'
  | 'raiseClusterVersion'
  | 'invoke'
  | 'invokeStream'
>;

const OPERATIONS = new Names<SessionOperation, proto.SessionOperation>({
  open: proto.SessionOperation.SESSION_OPERATION_OPEN,
  keep: proto.SessionOperation.SESSION_OPERATION_KEEP,
  close: proto.SessionOperation.SESSION_OPERATION_CLOSE,
});

function operationOf(value: number): SessionOperation {
  const operation = OPERATIONS.nameOf(value);
  if (operation === undefined) throw new ProtocolError('a session request has no operation that this build knows');
  return operation;
}

/** @throws {InvalidArgumentError} on input that a decoder would reject. */
export function requestToProto(request: Request): RequestFields {
  if (request.type === 'invoke') return { invoke: invocationToProto(request) };
  if (request.type === 'invokeStream')
    return { invokeStream: { ...invocationToProto(request), toLeader: request.toLeader ?? null } };
  const { group } = request;
  switch (request.type) {
    case 'write': {
      const { session, sequence, payload, acknowledge } = request;
      const window = checkInteger('window', request.window, 0, MAX_WINDOW);
      return { write: { group, session, sequence, window, payload, onCommit: acknowledge === 'commit' } };
    }
    case 'session': {
      const { operation, session, acknowledged } = request;
      return { session: { group, operation: OPERATIONS.valueOf(operation), session, acknowledged } };
    }
    case 'query':
      return { query: queryToProto(request) };
    case 'status':
      return { status: { group, checkSnapshots: request.checkSnapshots ?? null } };
    case 'watchStatus':
      return { watchStatus: { group, interval: checkInteger('interval', request.interval, 1, MAX_INT32) } };
    case 'takeSnapshot':
      return {
        takeSnapshot: { group, compact: request.compact ?? null, erase: ERASURE_STEPS.indexOf(request.erase) || null },
      };
    case 'readSnapshot':
      return { readSnapshot: { group } };
    case 'changeMembership': {
      const { changes, expected = null, force } = request;
      const addReplica = request.addReplica === undefined ? null : addReplicaToProto(request.addReplica);
      return { changeMembership: { group, changes: changesToProto(changes), expected, force, addReplica } };
    }
    case 'transferLeadership': {
      const { target, keep = null } = request;
      return { transferLeadership: { group, keep, target: target === undefined ? null : memberIdToWire(target) } };
    }
    case 'tune': {
      const { settings, expected } = request;
      return {
        tune: { group, settings: wantedToProto(settings), ...(expected === undefined ? undefined : { expected }) },
      };
    }
    case 'raiseClusterVersion': {
      const { version, expected = null } = request;
      return { raiseClusterVersion: { group, version: checkInteger('version', version, 1, MAX_INT32), expected } };
    }
  }
}

/** Throws `InvalidArgumentError` on an id, an address or a setting that is not valid, otherwise `ProtocolError`. */
export function requestFromProto(m: RequestFields): Request {
  if (m.write) {
    const { group, session, sequence, window, payload, onCommit } = scalars(m.write);
    // The payload stays a view: the host copies it immediately, and another copy would cost more than decoding.
    const write = {
      type: 'write',
      group: groupId(group),
      session,
      sequence,
      window,
      payload: plainBytes(payload),
    } as const;
    return onCommit ? { ...write, acknowledge: 'commit' } : write;
  }
  if (m.query) {
    const { group, payload } = scalars(m.query);
    return { type: 'query', group: groupId(group), level: readLevel(m.query), payload: ownBytes(plainBytes(payload)) };
  }
  if (m.status) {
    const { group, checkSnapshots } = scalars(m.status);
    return { type: 'status', group: groupId(group), ...(checkSnapshots && { checkSnapshots }) };
  }
  if (m.watchStatus) {
    const { group, interval } = scalars(m.watchStatus);
    return { type: 'watchStatus', group: groupId(group), interval: inRange('an interval', interval, 1, MAX_INT32) };
  }
  if (m.takeSnapshot) {
    const { group, compact, erase: step } = scalars(m.takeSnapshot);
    const erase = ERASURE_STEPS[step];
    return { type: 'takeSnapshot', group: groupId(group), ...(compact && { compact }), ...(erase && { erase }) };
  }
  if (m.readSnapshot) return { type: 'readSnapshot', group: groupId(scalars(m.readSnapshot).group) };
  if (m.changeMembership) {
    const { group, force } = scalars(m.changeMembership);
    const { expected, changes, addReplica } = m.changeMembership;
    return {
      type: 'changeMembership',
      group: groupId(group),
      changes: changesFromProto(changes ?? []),
      expected: expected ?? undefined,
      force,
      ...(addReplica && { addReplica: addReplicaFromProto(addReplica) }),
    };
  }
  if (m.transferLeadership) {
    const { target, keep } = m.transferLeadership;
    const group = groupId(scalars(m.transferLeadership).group);
    return {
      type: 'transferLeadership',
      group,
      target: typeof target === 'string' ? memberIdFromWire(target) : undefined,
      ...(keep === true && { keep }),
    };
  }
  if (m.tune) {
    const { group } = scalars(m.tune);
    const { expected } = m.tune;
    const settings = wantedFromProto(m.tune.settings ?? []);
    return {
      type: 'tune',
      group: groupId(group),
      settings,
      ...(typeof expected === 'number' ? { expected } : undefined),
    };
  }
  if (m.raiseClusterVersion) {
    const { group, version } = scalars(m.raiseClusterVersion);
    inRange('a cluster version', version, 1, MAX_INT32);
    return {
      type: 'raiseClusterVersion',
      group: groupId(group),
      version,
      expected: m.raiseClusterVersion.expected ?? undefined,
    };
  }
  if (m.session) {
    const { group, operation, session, acknowledged } = scalars(m.session);
    return { type: 'session', group: groupId(group), operation: operationOf(operation), session, acknowledged };
  }
  if (m.invoke) return { type: 'invoke', ...invocationFromProto(m.invoke) };
  if (m.invokeStream)
    return {
      type: 'invokeStream',
      ...invocationFromProto(m.invokeStream),
      ...toLeaderFromProto(m.invokeStream.toLeader),
    };
  throw new ProtocolError('a call has no request that this build knows');
}

export function duplexToProto({
  service,
  method,
  toLeader,
}: InvokeDuplexRequest): proto.InvokeDuplexRequest.$Properties {
  return {
    toLeader: toLeader ?? null,
    service: printable('the name of a service', service, MAX_SERVICE_NAME),
    method: printable('the name of a method', method, MAX_SERVICE_NAME),
  };
}

/** Throws `InvalidArgumentError` on a name that is not valid. */
export function duplexFromProto(m: proto.InvokeDuplexRequest.$Properties): InvokeDuplexRequest {
  const { service, method } = scalars(m);
  return {
    type: 'invokeDuplex',
    ...toLeaderFromProto(m.toLeader),
    service: printable('the name of a service', service, MAX_SERVICE_NAME),
    method: printable('the name of a method', method, MAX_SERVICE_NAME),
  };
}

function toLeaderFromProto(m: proto.ToLeader.$Properties | null | undefined): Pick<InvokeDuplexRequest, 'toLeader'> {
  if (!m) return {};
  const { group, standIn } = scalars(m);
  return { toLeader: { group: groupId(group), standIn } };
}

type Invocation = Pick<InvokeRequest, 'service' | 'method' | 'payload'>;

function invocationToProto({ service, method, payload }: Invocation): proto.InvokeRequest.$Properties {
  return {
    service: printable('the name of a service', service, MAX_SERVICE_NAME),
    method: printable('the name of a method', method, MAX_SERVICE_NAME),
    payload,
  };
}

/** Decodes a call to a mounted service, whose method may retain the payload. See `decodeClientFrame`. */
function invocationFromProto(m: proto.InvokeRequest.$Properties): Invocation {
  const { service, method, payload } = scalars(m);
  return {
    service: printable('the name of a service', service, MAX_SERVICE_NAME),
    method: printable('the name of a method', method, MAX_SERVICE_NAME),
    payload: ownBytes(plainBytes(payload)),
  };
}

function queryToProto({ group, level, payload }: QueryRequest): proto.QueryRequest.$Properties {
  switch (level.type) {
    case 'linearizable':
      return { group, linearizable: {}, payload };
    case 'lease':
      return { group, lease: {}, payload };
    case 'local':
      return { group, local: { minIndex: level.minIndex }, payload };
  }
}

function readLevel(m: proto.QueryRequest.$Properties): ReadLevel {
  if (m.linearizable) return { type: 'linearizable' };
  if (m.lease) return { type: 'lease' };
  if (m.local) return { type: 'local', minIndex: scalars(m.local).minIndex };
  throw new ProtocolError('a query has no level that this build knows');
}
