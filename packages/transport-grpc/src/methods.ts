import type { MethodDefinition } from '@grpc/grpc-js';
import {
  type AnyRequest,
  InternalError,
  type ServiceDescription,
  type ServiceResponse,
  type StreamItem,
} from '@lolraft/raft-core';
import {
  decodeMethodRequest,
  encodeMethodItem,
  encodeMethodResponse,
  SERVICE_METHODS,
} from '@lolraft/raft-wire/internal';

export type MethodType = keyof typeof SERVICE_METHODS;
/** A method with raw bytes as messages. lol's codec decodes them, so that malformed ones produce lol's errors. */
export type BytesMethod = MethodDefinition<Uint8Array, Uint8Array>;

/** The same bytes as a `Buffer`. */
export function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

const asBytes = (bytes: Buffer): Uint8Array => bytes;

function method(path: string, requestStream: boolean, responseStream: boolean): BytesMethod {
  return {
    path,
    requestStream,
    responseStream,
    requestSerialize: asBuffer,
    requestDeserialize: asBytes,
    responseSerialize: asBuffer,
    responseDeserialize: asBytes,
  };
}

export const RAFT = 'lol.v1.Raft';
export const PIPELINE = method(`/${RAFT}/Pipeline`, true, true);
/** A response header of `Pipeline`, which says that the node supports duplex calls (`Call.invoke_duplex`). */
export const DUPLEX_HEADER = 'lol-duplex';
export const CONNECT = method('/lol.v1.Link/Connect', true, true);

/** The gRPC method for each request type: `takeSnapshot` maps to `TakeSnapshot`. */
export const METHODS: readonly { readonly type: MethodType; readonly definition: BytesMethod }[] = (
  Object.keys(SERVICE_METHODS) as MethodType[]
).map((type) => ({
  type,
  definition: method(`/${RAFT}/${type.charAt(0).toUpperCase()}${type.slice(1)}`, false, SERVICE_METHODS[type].stream),
}));

/** Converts between a method's bytes and lol's requests and responses. */
export interface MethodCodec {
  /**
   * @param bytes Empty if the client streams its requests.
   * @throws {ProtocolError}
   */
  request(bytes: Uint8Array): AnyRequest;
  response(response: ServiceResponse): Uint8Array;
  item(item: StreamItem): Uint8Array;
}

function unexpectedResponse(type: string): InternalError {
  return new InternalError(`unexpected response type ${type}`);
}

export function raftCodec(type: MethodType): MethodCodec {
  return {
    request: (bytes) => decodeMethodRequest(type, bytes),
    response: (response) => {
      if (response.type === 'invoke') throw unexpectedResponse(response.type);
      return encodeMethodResponse(response);
    },
    item: (item) => {
      if (item.type === 'invokeItem') throw unexpectedResponse(item.type);
      return encodeMethodItem(item);
    },
  };
}

/** A method, and how its messages are read and written. */
export interface ServedMethod {
  readonly name: string;
  readonly definition: BytesMethod;
  readonly codec: MethodCodec;
}

/** The methods of an app's service, whose messages are opaque bytes. */
export function appMethods({ name: service, methods, duplex = {} }: ServiceDescription): ServedMethod[] {
  const served = (
    name: string,
    [requestStream, responseStream]: readonly [boolean, boolean],
    request: MethodCodec['request'],
  ): ServedMethod => ({
    name,
    definition: method(`/${service}/${name}`, requestStream, responseStream),
    codec: { ...PLAIN, request },
  });
  return [
    ...Object.entries(methods).map(([name, { kind }]) =>
      served(name, [false, kind === 'stream'], (bytes) => ({
        type: kind === 'stream' ? 'invokeStream' : 'invoke',
        service,
        method: name,
        payload: asUint8Array(bytes),
      })),
    ),
    ...Object.keys(duplex).map((name) =>
      served(name, [true, true], () => ({ type: 'invokeDuplex', service, method: name })),
    ),
  ];
}

const PLAIN: Omit<MethodCodec, 'request'> = {
  response: (response) => {
    if (response.type !== 'invoke') throw unexpectedResponse(response.type);
    return response.value;
  },
  item: (item) => {
    if (item.type !== 'invokeItem') throw unexpectedResponse(item.type);
    return item.bytes;
  },
};

/** A plain view of the same bytes for the app, because `Buffer.slice` does not copy as `Uint8Array.slice` does. */
export function asUint8Array(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
