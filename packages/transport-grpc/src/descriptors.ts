import { loadSync } from '@grpc/proto-loader';
import { varintLength, writeVarint } from '@lolraft/raft-core/internal';

/** The tag of the length-delimited field `file` of `google.protobuf.FileDescriptorSet`. */
const FILE_TAG = 0x0a;

function lengthOf({ length }: Uint8Array): Uint8Array {
  const varint = new Uint8Array(varintLength(length));
  writeVarint(varint, 0, length);
  return varint;
}

/**
 * Compiles .proto files into `MountedService.descriptors`, like `protoc --include_imports --descriptor_set_out`. It
 * reads synchronously, so call it at startup.
 * @param files Relative to one of the folders.
 * @throws if a file is missing or invalid.
 */
export function readDescriptors(files: readonly string[], folders: readonly string[]): Uint8Array {
  const described = loadSync([...files], { includeDirs: [...folders], keepCase: true });
  const unique = new Map<string, Uint8Array>();
  for (const definition of Object.values(described))
    if ('fileDescriptorProtos' in definition && Array.isArray(definition.fileDescriptorProtos))
      for (const file of definition.fileDescriptorProtos) unique.set(file.toString('base64'), file);
  return Buffer.concat([...unique.values()].flatMap((file) => [Buffer.of(FILE_TAG, ...lengthOf(file)), file]));
}
