import {
  classOf,
  type MessageClass,
  type PeerEnvelope,
  type ReceivedEnvelope,
  type PeerIdentity,
  type PeerMessage,
  type PeerTraffic,
} from '@lolraft/raft-core';
import { membersOf } from '@lolraft/raft-core/internal';
import { decodePeerBatch, type FrameType } from '@lolraft/raft-wire';
import { writePeerBatch } from '@lolraft/raft-wire/internal';
import { BATCH_LIMITS, encodeBatches } from '../connection/batching.js';
import type { CloseCode } from '../connection/close-codes.js';
import type { Connection, ConnectionOwner } from '../connection/connection.js';
import { runIsolated } from '../run-isolated.js';
import type { TransportLimits } from '../limits.js';

/** The traffic counters of a peer, over all its connections. */
export type TrafficCount = { -readonly [K in keyof PeerTraffic]: PeerTraffic[K] };

export interface PeerSessionEvents {
  readonly counts: TrafficCount;
  onMessages(session: PeerSession, envelopes: readonly ReceivedEnvelope[]): void;
  /** Called at the end of a turn, or when the connection is over. */
  onDropped(session: PeerSession, messages: number): void;
  onClosed(session: PeerSession, code: number, reason: string): void;
}

/** An upper bound on an envelope without its contents. Group names and numbers are short. */
const ENVELOPE_BYTES = 160;
/** The approximate sizes of a member and of a removed member in a snapshot's record. */
const MEMBER_BYTES = 160;
const REMOVED_BYTES = 64;

function sizeOf({ message }: PeerEnvelope): number {
  return ENVELOPE_BYTES + contentBytes(message);
}

function contentBytes(message: PeerMessage): number {
  switch (message.type) {
    case 'append':
      return message.entries?.byteLength ?? 0;
    case 'snapshotOffer': {
      const { tag, configuration } = message.record;
      const { removed = [] } = configuration;
      return tag.length + MEMBER_BYTES * membersOf(configuration).length + REMOVED_BYTES * removed.length;
    }
    case 'snapshotChunk':
      return message.tag.length + message.bytes.length;
    case 'snapshotPull':
    case 'snapshotGone':
      return message.tag.length;
    default:
      return 0;
  }
}

type ByClass<T> = Record<MessageClass, T>;
/** The message classes, in sending order. */
const CLASSES = ['control', 'bulk', 'background'] as const satisfies readonly MessageClass[];
const emptyQueues = (): ByClass<PeerEnvelope[]> => ({ control: [], bulk: [], background: [] });
const noBytes = (): ByClass<number> => ({ control: 0, bulk: 0, background: 0 });

/** A connection with a peer that has passed its handshake. */
export class PeerSession implements ConnectionOwner {
  readonly peer: PeerIdentity;
  readonly connection: Connection;
  /** Whether we dialled. */
  readonly outgoing: boolean;
  /** When the session was established, by the `AwakeClock`. */
  readonly since: number;
  readonly #limits: TransportLimits;
  readonly #events: PeerSessionEvents;
  #queues = emptyQueues();
  #queuedBytes = noBytes();
  #dropped = 0;
  #traffic = 0;

  constructor(
    peer: PeerIdentity,
    connection: Connection,
    outgoing: boolean,
    since: number,
    limits: TransportLimits,
    events: PeerSessionEvents,
  ) {
    this.peer = peer;
    this.connection = connection;
    this.outgoing = outgoing;
    this.since = since;
    this.#limits = limits;
    this.#events = events;
    connection.owner = this;
    connection.accept('peer');
    connection.limitInFlight();
  }

  /** A counter that grows with each message sent or received. */
  get traffic(): number {
    return this.#traffic;
  }

  /** Queues the messages for the end of the turn; returns how many were dropped. */
  send(envelopes: readonly PeerEnvelope[]): number {
    const takesMore = this.connection.takesMore;
    let dropped = 0;
    for (const envelope of envelopes) if (!takesMore || !this.#enqueue(envelope)) dropped++;
    this.#dropped += dropped;
    this.#traffic += envelopes.length;
    this.connection.schedule();
    return dropped;
  }

  #enqueue(envelope: PeerEnvelope): boolean {
    const cls = classOf(envelope.message);
    const size = sizeOf(envelope);
    if (size > this.#limits.maxMessageBytes) return false;
    const messages = this.connection.pendingMessages(cls) + this.#queues[cls].length;
    const bytes = this.connection.pendingBytes(cls) + this.#queuedBytes[cls];
    const { maxQueuedMessages, maxQueuedBytes, maxQueuedBackgroundBytes } = this.#limits;
    const maxBytes = cls === 'background' ? maxQueuedBackgroundBytes : maxQueuedBytes;
    if (messages > 0 && (messages >= maxQueuedMessages || bytes + size > maxBytes)) return false;
    this.#queues[cls].push(envelope);
    this.#queuedBytes[cls] += size;
    return true;
  }

  onFlush(): void {
    const queues = this.#queues;
    this.#queues = emptyQueues();
    this.#queuedBytes = noBytes();
    for (const cls of CLASSES) this.#offer(cls, queues[cls]);
    this.#reportDropped();
  }

  #offer(cls: MessageClass, envelopes: readonly PeerEnvelope[]): void {
    if (envelopes.length === 0) return;
    encodeBatches(
      envelopes,
      sizeOf,
      BATCH_LIMITS,
      (batch) => writePeerBatch(batch, this.connection.allocate),
      (bytes, batch) => {
        this.connection.offer('peer', cls, bytes, batch.length);
        const { counts } = this.#events;
        counts.messagesSent += batch.length;
        counts.bytesSent += bytes.length;
      },
      (_envelope, error) => {
        // A local bug: the message cannot be encoded.
        this.#dropped++;
        runIsolated(() => {
          throw error;
        });
      },
    );
  }

  #reportDropped(): void {
    if (this.#dropped === 0) return;
    const dropped = this.#dropped;
    this.#dropped = 0;
    this.#events.onDropped(this, dropped);
  }

  onMessage(_type: FrameType, bytes: Uint8Array): void {
    const envelopes = decodePeerBatch(bytes);
    this.#traffic += envelopes.length;
    const { counts } = this.#events;
    counts.messagesReceived += envelopes.length;
    counts.bytesReceived += bytes.length;
    this.#events.onMessages(this, envelopes);
  }

  onDrain(): void {}

  onClosed(code: number, reason: string): void {
    for (const cls of CLASSES) this.#dropped += this.#queues[cls].length;
    this.#queues = emptyQueues();
    this.#dropped += this.connection.pendingMessages();
    this.#reportDropped();
    this.#events.onClosed(this, code, reason);
  }

  close(code: CloseCode, reason: string): void {
    this.connection.close(code, reason);
  }
}
