import { copyBytes } from '@lolraft/raft-core/internal';
import type { AppConnection } from '../connection.js';
import { FrameType, HEAD_BYTES } from '../frame.js';
import type { Outflow } from '../outflow.js';

/** The maximum stream data in one frame. */
const CHUNK_BYTES = 64 * 1024;

/**
 * Sends the bytes with flow control, and then an `end` frame.
 * @throws {RaftError} from the outflow, the connection or the source. The source is then closed.
 */
export async function sendStream(
  connection: AppConnection,
  id: number,
  outflow: Outflow,
  source: AsyncIterable<Uint8Array>,
): Promise<void> {
  const size = Math.min(CHUNK_BYTES, connection.limits.maxFrameBytes - HEAD_BYTES);
  for await (const bytes of source)
    for (let offset = 0; offset < bytes.length; offset += size) {
      // The chunk is copied, because the socket may still hold it when the source reuses its buffer.
      const chunk = copyBytes(bytes.subarray(offset, offset + size));
      await outflow.take(chunk.length);
      await connection.drained();
      connection.send(FrameType.data, id, chunk);
    }
  connection.send(FrameType.end, id, new Uint8Array(0));
}
