import { InvalidArgumentError } from './errors.js';

/**
 * The permission that a method requires:
 * - `read`: read data.
 * - `write`: change the app's data.
 * - `admin`: reconfigure the cluster.
 */
export type MethodRole = 'read' | 'write' | 'admin';

export interface MethodDescription {
  /** `unary`: one response. `stream`: a stream of responses. */
  readonly kind: 'unary' | 'stream';
  readonly role: MethodRole;
}

/** A bidirectional streaming method. */
export interface DuplexDescription {
  readonly role: MethodRole;
}

/** Describes a mounted service to a transport. */
export interface ServiceDescription {
  /** The fully qualified protobuf name, such as `lol.lock.v1.Lock`. */
  readonly name: string;
  /** By name, such as `Acquire`. */
  readonly methods: Readonly<Record<string, MethodDescription>>;
  /** Bidirectional streaming methods by name. Separate from `methods`, for code that knows only the other kinds. */
  readonly duplex?: Readonly<Record<string, DuplexDescription>>;
  /** A `google.protobuf.FileDescriptorSet` with the service and all its imports, for server reflection. */
  readonly descriptors?: Uint8Array;
}

const NAME = /^[A-Za-z_][A-Za-z0-9_]*(\.[A-Za-z_][A-Za-z0-9_]*)*$/;
const METHOD = /^[A-Za-z_][A-Za-z0-9_]*$/;
/** @limit Characters of the name of a service or method. */
export const MAX_SERVICE_NAME = 255;
const RESERVED = /^(lol\.v\d+|grpc)\./;

/** @throws {InvalidArgumentError} if a name is invalid, reserved or duplicated. */
export function checkServices(services: readonly ServiceDescription[]): void {
  const names = new Set<string>();
  for (const { name, methods, duplex = {} } of services) {
    if (!NAME.test(name) || name.length > MAX_SERVICE_NAME)
      throw new InvalidArgumentError(`${JSON.stringify(name)} is not a service name: expected package.Service`);
    if (RESERVED.test(name)) throw new InvalidArgumentError(`the name of service ${name} is reserved`);
    if (names.has(name)) throw new InvalidArgumentError(`service ${name} is mounted twice`);
    names.add(name);
    for (const method of [...Object.keys(methods), ...Object.keys(duplex)])
      if (!METHOD.test(method) || method.length > MAX_SERVICE_NAME)
        throw new InvalidArgumentError(`${JSON.stringify(method)} is not a valid method name for ${name}`);
    const duplicate = Object.keys(duplex).find((method) => Object.hasOwn(methods, method));
    if (duplicate !== undefined) throw new InvalidArgumentError(`${name} has two methods ${duplicate}`);
  }
}

/** The method of that name and kind, if any. */
export function findMethod<M extends MethodDescription, K extends M['kind']>(
  services: readonly { readonly name: string; readonly methods: Readonly<Record<string, M>> }[],
  { service, method }: { readonly service: string; readonly method: string },
  kind: K,
): (M & { readonly kind: K }) | undefined {
  const methods = services.find(({ name }) => name === service)?.methods;
  const found = methods !== undefined && Object.hasOwn(methods, method) ? methods[method] : undefined;
  return found?.kind === kind ? (found as M & { readonly kind: K }) : undefined;
}

/** The bidirectional streaming method of that name, if any. */
export function findDuplex<M extends DuplexDescription>(
  services: readonly { readonly name: string; readonly duplex?: Readonly<Record<string, M>> }[],
  { service, method }: { readonly service: string; readonly method: string },
): M | undefined {
  const methods = services.find(({ name }) => name === service)?.duplex;
  return methods !== undefined && Object.hasOwn(methods, method) ? methods[method] : undefined;
}
