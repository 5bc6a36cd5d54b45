import { STATUS_CODES } from 'node:http';
import { GrpcStatus } from '../grpc/status.js';
import { InvalidArgumentError, type RaftGroup } from '@lolraft/raft-core';
import { decodeMessage, encodeMessage } from '@lolraft/proto-kit';
import { type HttpAnswer, type HttpRequest, jsonAnswer, type Route } from '@lolraft/service-kit';
import { type EtcdError, refusal } from './errors.js';
import { fromJson, toJson } from './json.js';
import type { Caller, EtcdConversation, EtcdMethod, EtcdStream, MethodDescription } from './contract.js';
import { ETCD_VERSION, STORAGE_VERSION } from './methods.js';
import { writePagedJson } from './paged-encoding.js';
import { viewOf } from './pages.js';
import type { EtcdService } from './service.js';

const CALL_MS = 30_000;
/** What a stream is begun with (bytes). */
const MAX_STREAM_REQUEST = 256 * 1024;

/** Some clients, Patroni among them, send a body where none is asked for. As with etcd, nobody reads it. */
const MAX_UNREAD_BODY = 64 * 1024;
const LOOK = { method: 'GET', maxBodyBytes: MAX_UNREAD_BODY } as const;

/** As grpc-gateway tells them. */
const HTTP_STATUS: Partial<Readonly<Record<GrpcStatus, number>>> = {
  [GrpcStatus.INVALID_ARGUMENT]: 400,
  [GrpcStatus.FAILED_PRECONDITION]: 400,
  [GrpcStatus.OUT_OF_RANGE]: 400,
  [GrpcStatus.UNAUTHENTICATED]: 401,
  [GrpcStatus.PERMISSION_DENIED]: 403,
  [GrpcStatus.NOT_FOUND]: 404,
  [GrpcStatus.ALREADY_EXISTS]: 409,
  [GrpcStatus.ABORTED]: 409,
  [GrpcStatus.RESOURCE_EXHAUSTED]: 429,
  [GrpcStatus.UNAVAILABLE]: 503,
  [GrpcStatus.DEADLINE_EXCEEDED]: 504,
};

/** etcd's API as JSON over HTTP/1, and what monitors and clients ask beside it. */
export function gatewayRoutes(service: EtcdService, group: RaftGroup, maxBodyBytes: number): Route[] {
  const routes = service.methods.flatMap((method) =>
    pathsOf(method).map((path): Route => {
      const handle = (request: HttpRequest): Promise<HttpAnswer> => answer(service, method, request);
      return { method: 'POST', path, maxBodyBytes, timeout: CALL_MS, handle };
    }),
  );
  const streams = service.streams.flatMap((stream) => {
    const handle = (request: HttpRequest): HttpAnswer => converse(service, stream, request);
    return pathsOf(stream).map((path): Route => ({ method: 'POST', path, maxBodyBytes: MAX_STREAM_REQUEST, handle }));
  });
  const health = (): HttpAnswer => {
    const reason = group.status().leader === undefined ? 'RAFT NO LEADER' : '';
    return jsonAnswer({ health: String(reason === ''), reason }, reason === '' ? 200 : 503);
  };
  const ready = (): HttpAnswer =>
    group.status().leader === undefined ? { status: 503, body: 'no leader\n' } : { status: 200, body: 'ok\n' };
  return [
    ...routes,
    ...streams,
    {
      ...LOOK,
      path: '/version',
      handle: () => jsonAnswer({ etcdserver: ETCD_VERSION, etcdcluster: ETCD_VERSION, storage: STORAGE_VERSION }),
    },
    { ...LOOK, path: '/health', handle: health },
    { ...LOOK, path: '/livez', handle: () => ({ status: 200, body: 'ok\n' }) },
    { ...LOOK, path: '/readyz', handle: ready },
  ];
}

/** Clients of older releases ask elsewhere: below `/v3beta`, and for some methods of leases below `kv`. */
function pathsOf({ path }: MethodDescription): readonly string[] {
  if (path === undefined) return [];
  const former = path.replace(/^\/v3\/(lease\/(?:revoke|timetolive|leases))$/, '/v3/kv/$1');
  return [...new Set([path, former])].flatMap((each) => [each, each.replace('/v3/', '/v3beta/')]);
}

async function answer(service: EtcdService, method: EtcdMethod, request: HttpRequest): Promise<HttpAnswer> {
  try {
    const caller = callerOf(request);
    const answered = await service.answer(method, readRequest(method, request.body), caller);
    const view = viewOf(answered);
    if (view === undefined) return jsonAnswer(toJson(method.responseName, answered));
    return {
      ...{ status: 200, type: 'application/json', body: '' },
      stream: (to) => void writePagedJson(method.responseName, answered, view, to, (error) => service.failureOf(error)),
    };
  } catch (error) {
    return failure(service.failureOf(error));
  }
}

/** The requests of a stream are all there when it begins, one on each line; its answers are lines too. */
function converse(service: EtcdService, stream: EtcdStream, request: HttpRequest): HttpAnswer {
  try {
    const caller = callerOf(request);
    const requests = new TextDecoder()
      .decode(request.body)
      .split('\n')
      .filter((line) => line.trim() !== '')
      .map((line) => readRequest(stream, Buffer.from(line)));
    return {
      ...{ status: 200, type: 'application/json', body: '' },
      stream: (to) => {
        let conversation: EtcdConversation | undefined;
        const write = (line: object): boolean => to.write(`${JSON.stringify(line)}\n`);
        const fail = (error: unknown): void => {
          const { code, message } = service.failureOf(error);
          const http = HTTP_STATUS[code] ?? 500;
          write({ error: { grpc_code: code, http_code: http, message, http_status: STATUS_CODES[http] } });
          to.end();
        };
        to.on('drain', () => conversation?.drained());
        to.on('close', () => conversation?.end());
        try {
          const send = (response: object): boolean => write({ result: toJson(stream.responseName, response) });
          conversation = service.open(stream, caller, { send, end: () => to.end(), fail });
          for (const each of requests) conversation.receive(each);
          conversation.heardAll?.();
        } catch (error) {
          fail(error);
        }
      },
    };
  } catch (error) {
    return failure(service.failureOf(error));
  }
}

/** @throws {EtcdError} if a page of another site has a browser ask, whose answer it cannot read. */
function callerOf({ headers, certificate, signal }: HttpRequest): Caller {
  if (headers['sec-fetch-site'] === 'cross-site' && headers.authorization === undefined)
    throw refusal('permissionDenied');
  const authorization = bearer(headers.authorization);
  return { authorization, certificate, isCertified: false, needsLeader: false, gone: signal };
}

/** @throws {RaftError} on what is no such message. */
function readRequest({ request, requestName }: EtcdMethod | EtcdStream, body: Uint8Array): object {
  const text = new TextDecoder().decode(body);
  let json: unknown;
  try {
    json = JSON.parse(text === '' ? '{}' : text);
  } catch (error) {
    throw new InvalidArgumentError(`the request is no JSON: ${error instanceof Error ? error.message : String(error)}`);
  }
  // Written and read, it has the defaults of all fields that were left out.
  return decodeMessage(requestName, request, encodeMessage(request, fromJson(requestName, json)));
}

/** The gateway takes a token as it is. */
function bearer(authorization: string | undefined): string | undefined {
  return authorization === undefined || /\s/.test(authorization) ? authorization : `Bearer ${authorization}`;
}

function failure({ code, message }: EtcdError): HttpAnswer {
  return jsonAnswer({ error: message, code, message }, HTTP_STATUS[code] ?? 500);
}
