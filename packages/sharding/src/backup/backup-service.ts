import type { RaftClient } from '@lolraft/raft-client';
import { InvalidArgumentError, type MountedService, ProtocolError, type SnapshotPart } from '@lolraft/raft-core';
import { decodeFrame, encodeFrame } from '../frame.js';
import type { ReadShardsOptions } from './read-shards.js';

const SERVICE = 'lol.sharding.v1.Backup';

/** Each response is a frame with this value, and the bytes of the part. */
interface PartHead extends Omit<SnapshotPart, 'bytes'> {
  readonly divergences: readonly string[];
}

/** Lets any client save an app whose shards only its own code can join. A host makes one backup at a time. */
export function backupService(save: (options: ReadShardsOptions) => AsyncIterable<SnapshotPart>): MountedService {
  async function* handle(
    request: Uint8Array,
    { signal }: { readonly signal: AbortSignal },
  ): AsyncGenerator<Uint8Array> {
    const timeout = Number(new TextDecoder().decode(request));
    if (!(timeout > 0)) throw new InvalidArgumentError('a backup needs the timeout for each shard');
    // The first part may take long. After a response, the client neither retries nor times out.
    yield new Uint8Array();
    const found: string[] = [];
    for await (const { bytes, ...part } of save({ timeout, signal, onDivergence: (text) => found.push(text) }))
      yield encodeFrame({ ...part, divergences: found.splice(0) } satisfies PartHead, bytes);
  }
  return { name: SERVICE, maxCalls: 1, methods: { Save: { kind: 'stream', role: 'admin', handle } } };
}

/** @throws {MethodNotFoundError} from the iteration, if the host has no `backupService`. */
export async function* requestBackup(
  client: RaftClient,
  { timeout, signal, onDivergence }: ReadShardsOptions,
): AsyncGenerator<SnapshotPart, void> {
  const request = new TextEncoder().encode(String(timeout));
  for await (const response of client.stream(SERVICE, 'Save', request, { leader: false, signal })) {
    if (response.length === 0) continue;
    const frame = decodeFrame(response);
    if (frame === undefined) throw new ProtocolError('unexpected response to the request for a backup');
    const { divergences, ...part } = frame.value as PartHead;
    for (const text of divergences) onDivergence?.(text);
    yield { ...part, bytes: frame.bytes };
  }
}
