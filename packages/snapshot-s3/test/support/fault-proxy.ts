import { once } from 'node:events';
import { createServer, request, type IncomingHttpHeaders, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

/** A request as the proxy saw it. */
export interface Seen {
  /** As S3 calls it: `PutObject`, `UploadPart`, ... */
  readonly action: string;
  readonly key: string;
  readonly query: URLSearchParams;
  readonly headers: IncomingHttpHeaders;
}

/** A fault to inject into a request or its response. */
export type Fault =
  /** The proxy responds without forwarding the request. */
  | { readonly kind: 'answer'; readonly status: number; readonly code: string }
  /** The proxy responds with an empty 200. */
  | { readonly kind: 'nothing' }
  /** The connection closes before the server receives the request. */
  | { readonly kind: 'reset' }
  /** The server executes the request, but the response is lost. */
  | { readonly kind: 'loseAnswer' }
  /** The request takes this long to reach the server, unless the client ends it. */
  | { readonly kind: 'slow'; readonly milliseconds: number }
  /** No response ever arrives. */
  | { readonly kind: 'hang' }
  /** The response body is cut off, or stalls, after `afterBytes`. */
  | { readonly kind: 'cut' | 'stall'; readonly afterBytes: number }
  /** One byte of the request body is corrupted. */
  | { readonly kind: 'corruptRequest' }
  /** A header is removed, as if the server did not support it. */
  | { readonly kind: 'without'; readonly header: 'range' | 'if-match' }
  /** Lists come in pages of this size instead of a thousand. */
  | { readonly kind: 'pages'; readonly of: number };

/** A proxy in front of an S3 server that injects network faults. */
export class FaultProxy {
  readonly seen: Seen[] = [];
  /** Called for each request. */
  fault: (seen: Seen) => Fault | undefined = () => undefined;
  readonly #target: URL;
  readonly #server = createServer((incoming, outgoing) => {
    this.#handle(incoming, outgoing).catch(() => outgoing.destroy());
  });

  private constructor(target: string) {
    this.#target = new URL(target);
  }

  static async start(target: string): Promise<FaultProxy> {
    const proxy = new FaultProxy(target);
    proxy.#server.keepAliveTimeout = 0;
    proxy.#server.listen(0, '127.0.0.1');
    await once(proxy.#server, 'listening');
    return proxy;
  }

  get endpoint(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  count(action: string): number {
    return this.seen.filter((each) => each.action === action).length;
  }

  /** Clears the recorded requests and the fault. */
  reset(): void {
    this.fault = () => undefined;
    this.seen.length = 0;
  }

  async stop(): Promise<void> {
    this.#server.close();
    this.#server.closeAllConnections();
    await once(this.#server, 'close');
  }

  async #handle(incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
    outgoing.on('error', () => undefined);
    const seen = describe(incoming);
    this.seen.push(seen);
    const fault = this.fault(seen);
    if (fault?.kind === 'reset') {
      incoming.socket.destroy();
      return;
    }
    const chunks: Buffer[] = [];
    for await (const chunk of incoming) chunks.push(chunk as Buffer);
    const body = Buffer.concat(chunks);
    if (fault?.kind === 'hang') return;
    if (fault?.kind === 'slow') {
      await sleep(fault.milliseconds);
      if (outgoing.destroyed) return;
    }
    if (fault?.kind === 'nothing') {
      outgoing.end();
      return;
    }
    if (fault?.kind === 'answer') {
      respondWithError(outgoing, seen, fault.status, fault.code);
      return;
    }
    if (fault?.kind === 'corruptRequest') body[body.length >> 1] = (body[body.length >> 1] ?? 0) ^ 1;
    const left = fault?.kind === 'without' ? fault.header : undefined;
    const headers = Object.fromEntries(Object.entries(incoming.headers).filter(([name]) => name !== left));
    await this.#forward(incoming, headers, body, outgoing, fault);
  }

  async #forward(
    { method, url }: IncomingMessage,
    headers: IncomingHttpHeaders,
    body: Buffer,
    outgoing: ServerResponse,
    fault: Fault | undefined,
  ): Promise<void> {
    const { hostname, port } = this.#target;
    const path = fault?.kind === 'pages' ? `${url}&max-keys=${fault.of}` : url;
    const forwarded = request({ hostname, port, method, path, headers, agent: false });
    forwarded.end(body);
    const [reply] = (await once(forwarded, 'response')) as [IncomingMessage];
    if (fault?.kind === 'loseAnswer') {
      reply.resume();
      await once(reply, 'end');
      outgoing.destroy();
      return;
    }
    outgoing.writeHead(reply.statusCode ?? 500, reply.headers);
    let left = fault?.kind === 'cut' || fault?.kind === 'stall' ? fault.afterBytes : Number.POSITIVE_INFINITY;
    let wake: () => void = () => undefined;
    outgoing.on('drain', () => wake());
    outgoing.once('close', () => {
      reply.destroy();
      wake();
    });
    for await (const chunk of reply as AsyncIterable<Buffer>) {
      const piece = chunk.subarray(0, Math.min(chunk.length, left));
      left -= piece.length;
      if (!outgoing.write(piece) && left > 0 && !outgoing.destroyed) {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
      if (left > 0) continue;
      // Let the written bytes flush before closing the connection.
      if (fault?.kind === 'cut') setTimeout(() => outgoing.destroy(), 5);
      return;
    }
    outgoing.end();
  }
}

function respondWithError(outgoing: ServerResponse, { action }: Seen, status: number, code: string): void {
  outgoing.writeHead(status, { 'content-type': 'application/xml', 'x-amz-request-id': 'request-4711' });
  const xml = `<?xml version="1.0" encoding="UTF-8"?><Error><Code>${code}</Code><Message>injected</Message><RequestId>request-4711</RequestId></Error>`;
  outgoing.end(action.startsWith('Head') ? undefined : xml);
}

function describe({ method = '', url = '', headers }: IncomingMessage): Seen {
  const { pathname, searchParams: query } = new URL(url, 'http://any');
  const [, , ...key] = decodeURIComponent(pathname).split('/');
  return { action: actionOf(method, key.join('/'), query, headers), key: key.join('/'), query, headers };
}

function actionOf(method: string, key: string, query: URLSearchParams, headers: IncomingHttpHeaders): string {
  const isPart = query.has('partNumber');
  const isCopy = headers['x-amz-copy-source'] !== undefined;
  switch (method) {
    case 'PUT':
      if (isPart) return isCopy ? 'UploadPartCopy' : 'UploadPart';
      return isCopy ? 'CopyObject' : 'PutObject';
    case 'POST':
      return query.has('uploads') ? 'CreateMultipartUpload' : 'CompleteMultipartUpload';
    case 'DELETE':
      return query.has('uploadId') ? 'AbortMultipartUpload' : 'DeleteObject';
    case 'HEAD':
      return 'HeadObject';
    default:
      if (key !== '') return query.has('uploadId') ? 'ListParts' : 'GetObject';
      return query.has('uploads') ? 'ListMultipartUploads' : 'ListObjectsV2';
  }
}
