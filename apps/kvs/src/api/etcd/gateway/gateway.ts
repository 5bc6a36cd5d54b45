import type { Writable } from 'node:stream';
import { complete, type Stepwise } from '@lolraft/app/parts';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { decodeMessage, encodeMessage } from '@lolraft/proto-kit';
import { type HttpResponse, type HttpError, type HttpRequest, jsonHttpResponse, type Route } from '@lolraft/node';
import { ResponseBody } from '../../http2/http-call.js';
import { CHUNK_BYTES } from '../../response-size.js';
import { Turns } from '../../../service/turns.js';
import { quoteLargeNumbers } from '../../json/large-numbers.js';
import { parseJsonValues, parseJsonValuesInSteps } from '../../json/scan.js';
import { type EtcdError, etcdError } from '../errors.js';
import { grpcStatusOf, httpStatusOf } from './http-status.js';
import { fromJsonInSteps } from './json.js';
import { JsonStream } from './json-stream.js';
import type { Caller, EtcdMethod, EtcdStream, MethodDescription } from '../contract.js';
import { jsonResponse } from '../paging/encode-response.js';
import { responseBound } from '../response-bound.js';
import type { EtcdService } from '../service.js';
import { countedWriter } from './unread-lines.js';

const CALL_MS = 30_000;
/** These methods may block indefinitely. Their timeout is the longest timer delay, about 25 days. */
const BLOCKING_METHODS: ReadonlySet<string> = new Set(['Lock', 'Campaign']);
const BLOCKING_TIMEOUT_MS = 0x7fff_ffff;
/** @limit Bytes of the requests of a stream in one JSON body, or in one WebSocket message, at etcd's port. */
export const MAX_STREAM_REQUEST = 256 * 1024;

/** etcd's API as JSON over HTTP. */
export function gatewayRoutes(service: EtcdService, maxRequestBytes: number): Route[] {
  // Bytes take a third more in base64.
  const maxBodyBytes = 2 * maxRequestBytes;
  const routes = service.methods.flatMap((method) =>
    pathsOf(method).map((path): Route => {
      const handle = (request: HttpRequest): Promise<HttpResponse> => serveUnary(service, method, request);
      return {
        method: 'POST',
        path,
        maxBodyBytes,
        timeout: BLOCKING_METHODS.has(method.name) ? BLOCKING_TIMEOUT_MS : CALL_MS,
        handle,
      };
    }),
  );
  const streams = service.streams.flatMap((stream) => {
    const handle = (request: HttpRequest): Promise<HttpResponse> => serveStream(service, stream, request);
    const limits = { maxBodyBytes: MAX_STREAM_REQUEST, timeout: CALL_MS };
    return pathsOf(stream).map((path): Route => ({ method: 'POST', path, ...limits, handle }));
  });
  return [...routes, ...streams];
}

/** Clients of older etcd releases use other paths: `/v3beta`, and `kv` for some lease methods. */
export function pathsOf({ path }: MethodDescription): readonly string[] {
  if (path === undefined) return [];
  const former = path.replace(/^\/v3\/(lease\/(?:revoke|timetolive|leases))$/, '/v3/kv/$1');
  return [...new Set([path, former])].flatMap((each) => [each, each.replace('/v3/', '/v3beta/')]);
}

async function serveUnary(service: EtcdService, method: EtcdMethod, request: HttpRequest): Promise<HttpResponse> {
  try {
    const caller = callerOf(request);
    const reading = readRequest(method, request.body);
    const message = request.body.length > CHUNK_BYTES ? await new Turns().complete(reading) : complete(reading);
    const bytes = Math.ceil((responseBound(service.memory, method.name, message) * 4) / 3);
    if (bytes > 0 && (await request.reserve?.(bytes)) === false) throw etcdError('tooManyRequests');
    const response = await service.handle(method, message, caller);
    return jsonResponse(service, method, response, caller);
  } catch (error) {
    return failure(service.failureOf(error));
  }
}

/** The requests of a stream are all in its body. Its responses are lines. */
async function serveStream(service: EtcdService, stream: EtcdStream, request: HttpRequest): Promise<HttpResponse> {
  try {
    const caller = callerOf(request);
    const requests = streamRequests(stream, request.body);
    if (caller.gone.aborted) throw etcdError('stopped');
    const call = new JsonStream(service, stream, caller);
    call.receive(() => requests);
    call.inputEnded();
    // The status lets `curl -f` detect a failed backup. Other streams may be idle for long, so they begin now.
    const refused = stream.name === 'Snapshot' ? await call.firstError : undefined;
    if (refused !== undefined) return failure(refused);
    return {
      status: 200,
      type: 'application/json',
      body: '',
      stream: (to) => writeLines(call, to, writerOf(service, caller, to)),
    };
  } catch (error) {
    return failure(service.failureOf(error));
  }
}

/** An HTTP/2 stream does its own accounting of unread responses. */
function writerOf({ memory }: EtcdService, caller: Caller, to: Writable): (text: string) => boolean {
  return to instanceof ResponseBody ? (text) => to.write(text) : countedWriter(memory, caller, to);
}

/** Each message is a line. */
function writeLines(call: JsonStream, to: Writable, write: (text: string) => boolean): void {
  to.on('drain', () => call.drained());
  call.attach({
    write: (text, endsMessage) => write(endsMessage ? `${text}\n` : text),
    pauseIfFull: () => to instanceof ResponseBody && to.pauseIfFull(),
    end: () => to.end(),
  });
}

function callerOf({ headers, certificate, signal, connection }: HttpRequest): Caller {
  const authorization = bearer(headers.authorization);
  return { authorization, certificate, isCertified: false, needsLeader: false, gone: signal, connection };
}

/** @throws {RaftError} if the body is not a request of this method. */
function* readRequest(method: EtcdMethod, body: Uint8Array): Stepwise<object> {
  const [json = {}, ...others] = yield* parseJsonValuesInSteps(quoteLargeNumbers(body));
  if (others.length > 0) throw new InvalidArgumentError(`${method.name} takes one request, and the body has more`);
  yield;
  return yield* messageOf(method, json);
}

/** @throws {RaftError} if the bytes are not requests of this stream. */
export function streamRequests(stream: EtcdStream, bytes: Uint8Array): object[] {
  return parseJsonValues(quoteLargeNumbers(bytes)).map((json) => complete(messageOf(stream, json)));
}

/** @throws {RaftError} if the JSON is not a request of this method. */
function* messageOf({ request, requestName }: MethodDescription, json: unknown): Stepwise<object> {
  const input = yield* fromJsonInSteps(requestName, json);
  yield;
  // Encoding and decoding fills in the defaults of omitted fields.
  const message = decodeMessage(requestName, request, encodeMessage(request, input));
  yield;
  return message;
}

/** The gateway also accepts a token without the prefix `Bearer`. */
export function bearer(authorization: string | undefined): string | undefined {
  return authorization === undefined || /\s/.test(authorization) ? authorization : `Bearer ${authorization}`;
}

/** Gives the HTTP server's own errors the same form as all others. */
export function httpFailure({ status, message }: HttpError): HttpResponse {
  return jsonHttpResponse({ error: message, code: grpcStatusOf(status), message }, status);
}

/** Clients of etcd before 3.6 read the message from `error`. */
function failure({ code, message }: EtcdError): HttpResponse {
  return jsonHttpResponse({ error: message, code, message }, httpStatusOf(code));
}
