import { type ClientHttp2Session, type ClientHttp2Stream, connect, type IncomingHttpHeaders } from 'node:http2';
import { fileURLToPath } from 'node:url';
import { loadSync, type ServiceDefinition } from '@grpc/proto-loader';
import { RequestFailure, TIMEOUT } from './api.js';

const PROTO = fileURLToPath(new URL('../../../../../apps/kvs/proto/etcdserverpb/rpc.proto', import.meta.url));
/** The service of each method, and its path as JSON. */
const METHODS = {
  Range: ['KV', 'kv/range'],
  Put: ['KV', 'kv/put'],
  DeleteRange: ['KV', 'kv/deleterange'],
  Txn: ['KV', 'kv/txn'],
  Watch: ['Watch', 'watch'],
  LeaseGrant: ['Lease', 'lease/grant'],
  LeaseKeepAlive: ['Lease', 'lease/keepalive'],
} as const;
type Method = keyof typeof METHODS;
/** gRPC's codes that no fault explains: invalid argument, unimplemented, and internal. */
const UNEXPECTED_CODES = [3, 12, 13];
const PREFIX_BYTES = 5;

/** How the messages of etcd's API are written and read. Bytes are base64, and 64-bit numbers are texts. */
export interface Encoding {
  headers(method: Method): Record<string, string>;
  encode(method: Method, request: object): Buffer;
  /** The length of the first message, if the chunks hold enough to know it. Earlier chunks were seen before. */
  lengthOf(chunks: readonly Buffer[], bytes: number): number | undefined;
  decode(method: Method, message: Buffer): unknown;
}

export const JSON_ENCODING: Encoding = {
  headers: (method) => ({ ':path': `/v3/${METHODS[method][1]}` }),
  encode: (_, request) => Buffer.from(JSON.stringify(request)),
  lengthOf(chunks, bytes) {
    const last = chunks.at(-1) ?? Buffer.alloc(0);
    const at = last.indexOf('\n');
    return at < 0 ? undefined : bytes - last.length + at + 1;
  },
  decode(method, message) {
    const json = JSON.parse(message.toString()) as { result?: object; code?: number; error?: { grpc_code?: number } };
    if (json.error === undefined) return json.result ?? json;
    throw failure(method, json.code ?? json.error.grpc_code, message.toString());
  },
};

export function grpcEncoding(): Encoding {
  const services = loadSync(PROTO, { keepCase: true, bytes: String, longs: String });
  const definitionOf = (method: Method): ServiceDefinition[string] => {
    const definition = (services[`etcdserverpb.${METHODS[method][0]}`] as ServiceDefinition)[method];
    if (definition === undefined) throw new Error(`${PROTO} has no method ${method}`);
    return definition;
  };
  return {
    headers: (method) => ({ ':path': definitionOf(method).path, 'content-type': 'application/grpc' }),
    encode(method, request) {
      const bytes = Buffer.concat([Buffer.alloc(PREFIX_BYTES), definitionOf(method).requestSerialize(request)]);
      bytes.writeUInt32BE(bytes.length - PREFIX_BYTES, 1);
      return bytes;
    },
    lengthOf: (chunks, bytes) =>
      bytes < PREFIX_BYTES ? undefined : PREFIX_BYTES + Buffer.concat(chunks, PREFIX_BYTES).readUInt32BE(1),
    decode: (method, message) => definitionOf(method).responseDeserialize(message.subarray(PREFIX_BYTES)),
  };
}

function failure(method: Method, code: number | undefined, detail: string): Error {
  const message = `${method} failed with code ${String(code)}: ${detail}`;
  return UNEXPECTED_CODES.includes(code ?? 0) ? new Error(message) : new RequestFailure(message);
}

/** One HTTP/2 connection to the port for etcd's API. */
export class EtcdConnection {
  readonly #session: ClientHttp2Session;
  readonly #encoding: Encoding;

  constructor(url: string, encoding: Encoding) {
    this.#encoding = encoding;
    // The streams fail with their connection, and report it.
    this.#session = connect(url, { maxSessionMemory: 4_096 }).on('error', () => undefined);
  }

  /** Sends the requests of one call, and reads nothing. */
  send(method: Method, requests: readonly object[]): ClientHttp2Stream {
    if (this.#session.closed || this.#session.destroyed) throw new RequestFailure('the connection has ended');
    const headers = { ':method': 'POST', ...this.#encoding.headers(method) };
    const stream = this.#session.request(headers, { signal: AbortSignal.timeout(TIMEOUT) });
    stream.on('error', () => undefined).end(Buffer.concat(requests.map((each) => this.#encoding.encode(method, each))));
    return stream;
  }

  async *responses(method: Method, requests: readonly object[]): AsyncGenerator {
    const stream = this.send(method, requests);
    const headers: IncomingHttpHeaders = {};
    for (const event of ['response', 'trailers']) stream.on(event, (more: object) => Object.assign(headers, more));
    const encoding = this.#encoding;
    let chunks: Buffer[] = [];
    let bytes = 0;
    for await (const chunk of chunksOf(stream)) {
      chunks.push(chunk);
      bytes += chunk.length;
      for (let length; (length = encoding.lengthOf(chunks, bytes) ?? Infinity) <= bytes; bytes -= length) {
        const joined = Buffer.concat(chunks);
        chunks = [joined.subarray(length)];
        yield encoding.decode(method, joined.subarray(0, length));
      }
    }
    const status = headers['grpc-status'] ?? '0';
    if (status !== '0') throw failure(method, Number(status), String(headers['grpc-message']));
    // Node ends the streams of a lost connection as if they were complete.
    if (stream.rstCode > 0 || this.#session.destroyed) throw new RequestFailure(`${method} was cut off`);
    if (bytes > 0 && encoding === JSON_ENCODING) yield encoding.decode(method, Buffer.concat(chunks));
  }

  close(): void {
    this.#session.destroy();
  }
}

async function* chunksOf(stream: ClientHttp2Stream): AsyncGenerator<Buffer> {
  try {
    for await (const chunk of stream) yield chunk as Buffer;
  } catch (error) {
    throw new RequestFailure(`a stream failed: ${String(error)}`, { cause: error });
  }
}
