import { type ClientRequest, type IncomingMessage, request as requestHttp } from 'node:http';
import { request as requestHttps } from 'node:https';
import type { SecureContextOptions } from 'node:tls';
import { UnavailableError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { trustOptions } from '@lolraft/transport-kit/internal';
import type { HttpResponse, HttpRequest } from '@lolraft/node';
import type { TlsOptions } from '@lolraft/transport-ws';

/** Marks a forwarded request, which is not forwarded again. */
const FORWARDED_HEADER = 'lol-forwarded';
/** The response headers that are relayed to the caller. */
const RESPONSE_HEADERS = ['retry-after', 'location'];
const REQUEST_HEADERS = ['authorization', 'content-type', 'traceparent', 'tracestate'];
const MAX_RESPONSE_BYTES = 64 * 1024 * 1024;

/** Forwards HTTP requests to other nodes, with the caller's credentials. */
export class HttpForwarder {
  #tls: TlsOptions | undefined;

  constructor(tls: TlsOptions | undefined) {
    this.#tls = tls;
  }

  /** Uses these certificates for later requests. */
  renew(tls: TlsOptions): void {
    this.#tls = tls;
  }

  /** See `AppHttp.passOn`. */
  forward(url: string, request: HttpRequest): Promise<HttpResponse> | undefined {
    const { headers, certificate } = request;
    if (headers[FORWARDED_HEADER] !== undefined || (certificate !== undefined && headers.authorization === undefined))
      return undefined;
    return this.#forward(url, request);
  }

  async #forward(url: string, request: HttpRequest): Promise<HttpResponse> {
    const { response, isSent } = this.#send(url, request);
    try {
      return await readResponse(await response);
    } catch (error) {
      const reason = errorMessage(error);
      throw new UnavailableError(
        `the leader at ${url} does not respond: ${reason}`,
        isSent() ? 'unknown' : 'not_applied',
        error,
      );
    }
  }

  #send(url: string, { method, path, query, headers, body, signal }: HttpRequest) {
    const target = new URL(`${url.replace(/\/$/, '')}${path}${query.size === 0 ? '' : `?${query.toString()}`}`);
    const forwardedHeaders: Record<string, string> = { [FORWARDED_HEADER]: '1', 'content-length': String(body.length) };
    for (const name of REQUEST_HEADERS) {
      const value = headers[name];
      if (typeof value === 'string') forwardedHeaders[name] = value;
    }
    // One connection per request: a pooled one may close while a request is in flight, and a retry would be unsafe.
    const options = { method, headers: forwardedHeaders, signal, agent: false as const };
    const isSecure = target.protocol === 'https:';
    const sent: ClientRequest = isSecure
      ? requestHttps(target, { ...options, ...this.#tlsOptions() })
      : requestHttp(target, options);
    let isConnected = false;
    sent.once('socket', (socket) => socket.once(isSecure ? 'secureConnect' : 'connect', () => (isConnected = true)));
    const response = new Promise<IncomingMessage>((resolve, reject) => {
      sent.once('response', resolve);
      sent.once('error', reject);
    });
    sent.end(body);
    return { response, isSent: () => isConnected };
  }

  #tlsOptions(): SecureContextOptions {
    if (this.#tls === undefined) return {};
    const { cert, key, ca } = this.#tls;
    const pem = (value: string | Uint8Array): string | Buffer =>
      typeof value === 'string' ? value : Buffer.from(value);
    return { cert: pem(cert), key: pem(key), ...trustOptions(ca) };
  }
}

async function readResponse(response: IncomingMessage): Promise<HttpResponse> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > MAX_RESPONSE_BYTES) throw new Error(`its response has over ${String(MAX_RESPONSE_BYTES)} bytes`);
    chunks.push(chunk);
  }
  const headers: Record<string, string> = {};
  for (const name of RESPONSE_HEADERS) {
    const value = response.headers[name];
    if (typeof value === 'string') headers[name] = value;
  }
  const type = response.headers['content-type'];
  return {
    status: response.statusCode ?? 502,
    body: new Uint8Array(Buffer.concat(chunks)),
    headers,
    ...(type === undefined ? undefined : { type }),
  };
}
