import type { Server } from '@grpc/grpc-js';
import type { PackageDefinition } from '@grpc/proto-loader';
import { InvalidArgumentError, type ServiceDescription } from '@lolraft/raft-core';
import { PROTO_FOLDER } from '@lolraft/raft-wire';
import { fileURLToPath } from 'node:url';
import { asBuffer } from '../methods.js';

let builtInDefinitions: Promise<PackageDefinition> | undefined;

/** Loads the .proto files. Runs once per process, and only if reflection is enabled. */
async function describe(): Promise<PackageDefinition> {
  const { loadSync } = await import('@grpc/proto-loader');
  // Omits the standard health service: these libraries produce unreadable descriptors for its map fields.
  return loadSync(['lol/v1/service.proto', 'lol/v1/link.proto'], {
    includeDirs: [fileURLToPath(PROTO_FOLDER)],
    keepCase: true,
  });
}

/** @throws {InvalidArgumentError} if the descriptors are not a `FileDescriptorSet`. */
async function read({ name, descriptors }: ServiceDescription): Promise<PackageDefinition> {
  if (descriptors === undefined) return {};
  const { loadFileDescriptorSetFromBuffer } = await import('@grpc/proto-loader');
  try {
    return loadFileDescriptorSetFromBuffer(asBuffer(descriptors), { keepCase: true });
  } catch (error) {
    throw new InvalidArgumentError(`the descriptors of service ${name} cannot be read: ${String(error)}`);
  }
}

/**
 * Adds `grpc.reflection.v1` and its predecessor, `v1alpha`.
 * @param services The app's services. Those with descriptors are included.
 */
export async function addReflection(server: Server, services: readonly ServiceDescription[] = []): Promise<void> {
  builtInDefinitions ??= describe();
  const { ReflectionService } = await import('@grpc/reflection');
  const described = await Promise.all([builtInDefinitions, ...services.map(read)]);
  new ReflectionService(Object.assign({}, ...described) as PackageDefinition).addToServer(server);
}
