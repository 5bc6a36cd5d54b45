import type { Server } from '@grpc/grpc-js';
import type { PackageDefinition } from '@grpc/proto-loader';
import { InvalidArgumentError, type ServiceDescription } from '@lolraft/raft-core';
import { descriptors as builtInDescriptors } from '@lolraft/raft-wire/internal';
import { asBuffer } from '../methods.js';

let builtInDefinitions: Promise<PackageDefinition> | undefined;

/** @throws {InvalidArgumentError} if the descriptors are not a `FileDescriptorSet`. */
async function read({
  name,
  descriptors,
}: Pick<ServiceDescription, 'name' | 'descriptors'>): Promise<PackageDefinition> {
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
  // Omits the standard health service: these libraries produce unreadable descriptors for its map fields.
  builtInDefinitions ??= read({ name: 'lol.v1.Raft', descriptors: builtInDescriptors });
  const { ReflectionService } = await import('@grpc/reflection');
  const described = await Promise.all([builtInDefinitions, ...services.map(read)]);
  new ReflectionService(Object.assign({}, ...described) as PackageDefinition).addToServer(server);
}
