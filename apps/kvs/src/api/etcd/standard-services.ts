import { decodeWith } from '@lolraft/proto-kit/internal';
import type { GrpcStreamHandler, GrpcStreamMethod } from '../grpc/contract.js';
import { LibraryServices } from './library-services.js';

const HEALTH = ['Check', 'Watch', 'List'].map((name) => `/grpc.health.v1.Health/${name}`);
const REFLECTION = ['v1', 'v1alpha'].map(
  (version) => `/grpc.reflection.${version}.ServerReflection/ServerReflectionInfo`,
);

type Methods = ReadonlyMap<string, GrpcStreamMethod>;

/**
 * The standard gRPC services for tools: health, which covers the entire server as in etcd, and reflection. Their
 * libraries are loaded on first use, since most nodes never need them.
 */
export function standardServices(): Methods {
  let loading: Promise<Methods> | undefined;
  const load = (): Promise<Methods> => (loading ??= loadServices());
  return new Map([...HEALTH, ...REFLECTION].map((path) => [path, lazyMethod(path, load)]));
}

async function loadServices(): Promise<Methods> {
  const [{ HealthImplementation, protoPath }, { ReflectionService }, { loadSync }, { descriptors }] = await Promise.all(
    [import('grpc-health-check'), import('@grpc/reflection'), import('@grpc/proto-loader'), import('./descriptors.js')],
  );
  const services = new LibraryServices();
  new HealthImplementation({ '': 'SERVING' }).addToServer(services);
  // The loader would regenerate these files without their imports. Tools then cannot call Lock and Election.
  const etcd = { format: 'Protocol Buffer 3 EnumDescriptorProto', type: {} } as const;
  new ReflectionService({
    ...loadSync(protoPath, { keepCase: true }),
    etcd: { ...etcd, fileDescriptorProtos: filesOf(descriptors) },
  }).addToServer(services);
  return services.methods;
}

/** The files of a `FileDescriptorSet`, which has no other field. */
function filesOf(set: Uint8Array): Buffer[] {
  return decodeWith('the descriptors', set, {}, (reader) => {
    const files: Buffer[] = [];
    while (reader.pos < reader.len) files.push(Buffer.from(reader.skip(1).bytes()));
    return files;
  });
}

/** A method that loads its library on first use, and queues the events of a stream until then. */
function lazyMethod(path: string, load: () => Promise<Methods>): GrpcStreamMethod {
  return {
    open(caller, reader) {
      const queued: ((handler: GrpcStreamHandler) => void)[] = [];
      let conversation: GrpcStreamHandler | undefined;
      const dispatch = (event: (handler: GrpcStreamHandler) => void): void => {
        if (conversation === undefined) queued.push(event);
        else event(conversation);
      };
      const begin = async (): Promise<void> => {
        const method = (await load()).get(path);
        if (method === undefined) throw new TypeError(`no library serves ${path}`);
        conversation = method.open(caller, reader);
        for (const event of queued) event(conversation);
      };
      begin().catch((error: unknown) => reader.fail(error));
      return {
        receive: (message) => {
          const kept = conversation === undefined ? Uint8Array.from(message) : message;
          dispatch((to) => to.receive(kept));
        },
        inputEnded: () => dispatch((to) => to.inputEnded()),
        drained: () => dispatch((to) => to.drained()),
        end: () => dispatch((to) => to.end()),
      };
    },
  };
}
