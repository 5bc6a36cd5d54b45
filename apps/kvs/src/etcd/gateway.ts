import { STATUS_CODES } from 'node:http';
import { PassThrough } from 'node:stream';
import { GrpcStatus } from '../grpc/status.js';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { decodeMessage, encodeMessage } from '@lolraft/proto-kit';
import { type HttpAnswer, type HttpRequest, jsonAnswer, type Route } from '@lolraft/service-kit';
import { quoteLargeNumbers } from '../json/large-numbers.js';
import { parseJsonValues } from '../json/scan.js';
import { type EtcdError, refusal } from './errors.js';
import { fromJson, toJson } from './json.js';
import type { Caller, EtcdMethod, EtcdStream, MethodDescription } from './contract.js';
import { writePagedJson } from './paged-encoding.js';
import { viewOf } from './pages.js';
import type { EtcdService } from './service.js';

const CALL_MS = 30_000;
/** These wait for their turn as long as it takes. This is the longest time that a timer takes, about 25 days. */
const WAITING: ReadonlySet<string> = new Set(['Lock', 'Campaign']);
const WAITING_MS = 0x7fff_ffff;
/** What a stream is begun with (bytes). */
const MAX_STREAM_REQUEST = 256 * 1024;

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

/** etcd's API as JSON over HTTP. */
export function gatewayRoutes(service: EtcdService, maxBodyBytes: number): Route[] {
  const routes = service.methods.flatMap((method) =>
    pathsOf(method).map((path): Route => {
      const handle = (request: HttpRequest): Promise<HttpAnswer> => answer(service, method, request);
      return { method: 'POST', path, maxBodyBytes, timeout: WAITING.has(method.name) ? WAITING_MS : CALL_MS, handle };
    }),
  );
  const streams = service.streams.flatMap((stream) => {
    const handle = (request: HttpRequest): Promise<HttpAnswer> => converse(service, stream, request);
    const limits = { maxBodyBytes: MAX_STREAM_REQUEST, timeout: CALL_MS };
    return pathsOf(stream).map((path): Route => ({ method: 'POST', path, ...limits, handle }));
  });
  return [...routes, ...streams];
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

/** The requests of a stream are all in its body. Its responses are lines. */
async function converse(service: EtcdService, stream: EtcdStream, request: HttpRequest): Promise<HttpAnswer> {
  try {
    const caller = callerOf(request);
    const requests = parseJsonValues(quoteLargeNumbers(request.body)).map((json) => messageOf(stream, json));
    const { lines, firstError } = openStream(service, stream, caller, requests);
    // The status tells `curl -f` that a refusal is no backup. Other streams may be silent for long, so they begin now.
    const refused = stream.name === 'Snapshot' ? await firstError : undefined;
    if (refused !== undefined) return failure(refused);
    return { status: 200, type: 'application/json', body: '', stream: (to) => void lines.pipe(to) };
  } catch (error) {
    return failure(service.failureOf(error));
  }
}

/** The stream ends when its caller has gone. `firstError` resolves at its first line, or its end. */
function openStream(
  service: EtcdService,
  stream: EtcdStream,
  caller: Caller,
  requests: readonly object[],
): { readonly lines: PassThrough; readonly firstError: Promise<EtcdError | undefined> } {
  const lines = new PassThrough();
  const firstError = new Promise<EtcdError | undefined>((begin) => {
    const write = (line: object): boolean => lines.writableEnded || lines.write(`${JSON.stringify(line)}\n`);
    const end = (): void => {
      begin(undefined);
      lines.end();
    };
    const fail = (error: unknown): void => {
      const told = service.failureOf(error);
      const { code, message } = told;
      const http = HTTP_STATUS[code] ?? 500;
      begin(told);
      write({ error: { grpc_code: code, http_code: http, message, http_status: STATUS_CODES[http] } });
      end();
    };
    const send = (response: object): boolean => {
      begin(undefined);
      return write({ result: toJson(stream.responseName, response) });
    };
    try {
      caller.gone.throwIfAborted();
      const conversation = service.open(stream, caller, { send, end, fail });
      lines.on('drain', () => conversation.drained());
      caller.gone.addEventListener('abort', () => {
        conversation.end();
        end();
      });
      for (const each of requests) conversation.receive(each);
      conversation.heardAll?.();
    } catch (error) {
      fail(error === caller.gone.reason ? refusal('stopped') : error);
    }
  });
  return { lines, firstError };
}

/** @throws {EtcdError} if a page of another site has a browser ask, whose answer it cannot read. */
function callerOf({ headers, certificate, signal }: HttpRequest): Caller {
  if (headers['sec-fetch-site'] === 'cross-site' && headers.authorization === undefined)
    throw refusal('permissionDenied');
  const authorization = bearer(headers.authorization);
  return { authorization, certificate, isCertified: false, needsLeader: false, gone: signal };
}

/** @throws {RaftError} on what is no such message. */
function readRequest(method: EtcdMethod, body: Uint8Array): object {
  const [json = {}, ...others] = parseJsonValues(quoteLargeNumbers(body));
  if (others.length > 0) throw new InvalidArgumentError(`${method.name} takes one request, and the body has more`);
  return messageOf(method, json);
}

/** @throws {RaftError} on what is no such message. */
function messageOf({ request, requestName }: MethodDescription, json: unknown): object {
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
