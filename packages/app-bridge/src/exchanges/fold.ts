import {
  AbortedError,
  EntryTooLargeError,
  ProtocolError,
  type AppliedCommand,
  type RaftError,
  type SnapshotSource,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import type { AppConnection } from '../connection.js';
import { FrameType, type Frame } from '../frame.js';
import { encodeCommands, encodeOrigin, maxCommandBytes } from '../messages.js';
import { Outflow } from '../outflow.js';
import { sendStream } from './send-stream.js';
import { ReceivedStream } from './snapshot.js';

/** A bidirectional exchange: sends the old snapshot and the commands while it receives the next snapshot. */
class Fold extends ReceivedStream {
  readonly #outflow: Outflow;

  constructor(connection: AppConnection) {
    const outflow = new Outflow(connection.limits.windowBytes);
    super(connection, (error) => {
      outflow.fail(error ?? new AbortedError('not_applied'));
    });
    this.#outflow = outflow;
  }

  /** Whether the old snapshot and all commands have been sent. */
  hasSentInput = false;

  override received(frame: Frame): void {
    if (frame.type === FrameType.credit) this.#outflow.received(frame.body);
    else if (frame.type === FrameType.end && !this.hasSentInput)
      throw new ProtocolError('the next snapshot ends before the commands that go into it');
    else super.received(frame);
  }

  get outflow(): Outflow {
    return this.#outflow;
  }
}

async function sendInput(
  connection: AppConnection,
  stream: Fold,
  old: StoredSnapshot | undefined,
  commands: AsyncIterable<readonly AppliedCommand[]>,
): Promise<void> {
  const { maxFrameBytes } = connection.limits;
  const { id, outflow } = stream;
  if (old !== undefined) await sendStream(connection, id, outflow, old.read());
  for await (const batch of commands) {
    for (const { payload } of batch)
      if (payload.length > maxCommandBytes(maxFrameBytes))
        throw new EntryTooLargeError(payload.length, maxCommandBytes(maxFrameBytes));
    for (const { body } of encodeCommands(batch, maxFrameBytes)) {
      await outflow.take(body.length);
      await connection.drained();
      connection.send(FrameType.commands, id, body);
    }
  }
  connection.send(FrameType.end, id, new Uint8Array(0));
  stream.hasSentInput = true;
}

/** Has the app build the next snapshot from the last one and the later commands, concurrently with its other work. */
export function fold(
  connection: AppConnection,
  old: StoredSnapshot | undefined,
  commands: AsyncIterable<readonly AppliedCommand[]>,
  asError: (error: unknown) => RaftError,
  abandonedError: () => RaftError,
): SnapshotSource {
  let stream: Fold | undefined;
  return {
    read: () => {
      const exchange = new Fold(connection);
      stream = exchange;
      connection.send(FrameType.fold, exchange.id, encodeOrigin(old));
      // A failure to send fails the stream, unless the stream has already ended.
      sendInput(connection, exchange, old, commands).catch((error: unknown) => {
        exchange.cancel(asError(error));
      });
      return exchange.read();
    },
    release: () => {
      stream?.cancel(abandonedError());
    },
  };
}
