import { decodeMessage, encodeMessage, type MessageType, proto } from '@lolraft/lock-client';
import {
  LOCK_DESCRIPTORS,
  LOCK_METHODS,
  LOCK_SERVICE,
  MAX_REQUEST_BYTES,
  type LockMethod,
  requestTooLong,
} from '@lolraft/lock-client/internal';
import { InvalidArgumentError, type MethodContext, type MountedMethod, type MountedService } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { LockMethods } from './methods.js';
import type { LockServiceOptions } from './options.js';
import type { SeparateHandler } from './separate-handler.js';
import type { Watches } from './watching/watches.js';

/** @throws {InvalidArgumentError} if the bytes are too long or not a valid message of this type. */
function decodeRequest<Q>(type: MessageType<never, Q>, bytes: Uint8Array): Q {
  // Check the length before decoding: a list of small items takes twenty times its encoded size in memory.
  if (bytes.length > MAX_REQUEST_BYTES) throw new InvalidArgumentError(requestTooLong(bytes.length));
  try {
    return decodeMessage('the request', type, bytes);
  } catch (error) {
    throw new InvalidArgumentError(errorMessage(error));
  }
}

/** Wraps the methods in protobuf encoding, so that a node can mount them. */
export function mountedService(
  methods: LockMethods,
  watches: Watches,
  separate: SeparateHandler,
  { maxWaiting, maxWatches, maxCalls }: LockServiceOptions,
): MountedService {
  const unary = <Q, A>(
    name: Exclude<LockMethod, 'Watch'>,
    request: MessageType<never, Q>,
    response: MessageType<A, unknown>,
    handle: (message: Q, context: MethodContext) => Promise<A>,
  ): MountedMethod => ({
    ...LOCK_METHODS[name],
    passedOn: true,
    handle: async (bytes, context) => encodeMessage(response, await handle(decodeRequest(request, bytes), context)),
  });
  const { lookUps } = methods;
  const all = {
    OpenSession: unary('OpenSession', proto.OpenSessionRequest, proto.OpenSessionResponse, (q, c) =>
      methods.openSession(q, c),
    ),
    KeepAlive: unary('KeepAlive', proto.KeepAliveRequest, proto.KeepAliveResponse, (q) => methods.keepAlive(q)),
    CloseSession: unary('CloseSession', proto.CloseSessionRequest, proto.CloseSessionResponse, (q, c) =>
      methods.closeSession(q, c),
    ),
    Acquire: unary('Acquire', proto.AcquireRequest, proto.AcquireResponse, (q, c) => methods.acquire(q, c)),
    Release: unary('Release', proto.ReleaseRequest, proto.ReleaseResponse, (q, c) => methods.release(q, c)),
    Leave: unary('Leave', proto.LeaveRequest, proto.LeaveResponse, (q, c) => methods.leave(q, c)),
    Proclaim: unary('Proclaim', proto.ProclaimRequest, proto.ProclaimResponse, (q, c) => methods.proclaim(q, c)),
    Submit: unary('Submit', proto.SubmitRequest, proto.SubmitResponse, (q, c) => separate.submit(q, c)),
    Poll: unary('Poll', proto.PollRequest, proto.PollResponse, (q, c) => separate.poll(q, c)),
    Check: unary('Check', proto.CheckRequest, proto.CheckResponse, (q, c) => lookUps.check(q, c)),
    Describe: unary('Describe', proto.DescribeRequest, proto.DescribeResponse, (q, c) => lookUps.describe(q, c)),
    ListObjects: unary('ListObjects', proto.ListObjectsRequest, proto.ListObjectsResponse, (q, c) =>
      lookUps.listObjects(q, c),
    ),
    ListSessions: unary('ListSessions', proto.ListSessionsRequest, proto.ListSessionsResponse, (q, c) =>
      lookUps.listSessions(q, c),
    ),
    Namespace: unary('Namespace', proto.NamespaceRequest, proto.NamespaceResponse, (q, c) => lookUps.namespace(q, c)),
    Watch: {
      ...LOCK_METHODS.Watch,
      handle: async function* (bytes, context) {
        for await (const event of watches.watch(decodeRequest(proto.WatchRequest, bytes), context))
          yield encodeMessage(proto.WatchEvent, event);
      },
    },
    Break: unary('Break', proto.BreakRequest, proto.BreakResponse, (q, c) => methods.break(q, c)),
    SetQuotas: unary('SetQuotas', proto.SetQuotasRequest, proto.SetQuotasResponse, (q, c) => methods.setQuotas(q, c)),
  } satisfies Record<LockMethod, MountedMethod>;
  return {
    name: LOCK_SERVICE,
    methods: all,
    maxCalls: maxWaiting + maxWatches + maxCalls,
    descriptors: LOCK_DESCRIPTORS,
  };
}
