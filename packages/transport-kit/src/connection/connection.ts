import { errorMessage, warnOfUnknownOptions } from '@lolraft/raft-core/client/internal';
import type { Allocate, FrameClass, FrameType } from '@lolraft/raft-wire';
import { endAtExpiry } from '../security/renewals.js';
import type { Channel, ChannelEvents } from './channel.js';
import { ABNORMAL_CLOSE, CloseCode, fitReason } from './close-codes.js';
import type { Framing } from './framing.js';
import type { LocalFrames } from './local-frames.js';
import { SendMemory } from './send-memory.js';
import { IdleDetector, type KeepAliveOptions } from './idle-detector.js';
import type { Flushable, FlushScheduler } from './flush-scheduler.js';
import { SendWindow } from './send-window.js';

/** No frame is written to a channel with more unsent bytes than this. */
const HIGH_WATER_MARK = 256 * 1024;
/** A side that has received this many bytes without writing sends a keep-alive. It is far more than a pong. */
const PROGRESS_BYTES = 1024;
/** An early flush needs at least this many messages, and at least the open calls divided by `EARLY_FLUSH_DIVISOR`. */
const EARLY_FLUSH_MESSAGES = 32;
const EARLY_FLUSH_DIVISOR = 4;

/** Receives a connection's events. The owner changes when the handshake is complete. */
export interface ConnectionOwner {
  /**
   * A complete message. The receiver owns the bytes.
   * @throws {ProtocolError} if it cannot be decoded, which closes the connection.
   */
  onMessage(type: FrameType, bytes: Uint8Array): void;
  /** Called after each frame, with the buffered bytes of incomplete messages. */
  onUnfinished?(bytes: number): void;
  /** Called before a flush, so that the owner can offer the messages that it has collected. */
  onFlush(): void;
  /** The send queue has shrunk. */
  onDrain(): void;
  /** The remote side sends nothing more, but still reads. Without this callback, the connection closes. */
  onHalfClosed?(): void;
  /** Called once when the connection has closed. */
  onClosed(code: number, reason: string): void;
}

/** A placeholder that ignores all events until the real owner takes over. */
export const NO_OWNER: ConnectionOwner = {
  onMessage: () => undefined,
  onFlush: () => undefined,
  onDrain: () => undefined,
  onClosed: () => undefined,
};

export interface ConnectionOptions {
  /** Creates the frame writer and reader. It is called once for each connection. */
  readonly framing: () => Framing;
  /** The time limit of a graceful close, in milliseconds. */
  readonly closeTimeout: number;
}

/** Carries framed messages over a channel. Flushes at the end of each event loop turn, and checks liveness. */
export class Connection implements Flushable, ChannelEvents {
  readonly channel: Channel;
  owner: ConnectionOwner;
  /** @internal The batches that pass without encoding. Set if both ends are in this process. */
  local: LocalFrames | undefined;
  readonly #flusher: FlushScheduler;
  readonly #writer: Framing['writer'];
  readonly #reader: Framing['reader'];
  readonly #idleDetector = new IdleDetector();
  readonly #memory = new SendMemory();
  #window: SendWindow | undefined;
  /** Whether a frame was written since the last tick. */
  #hasWritten = false;
  /** `Channel.received` at the last tick that followed a write, or that sent a keep-alive. */
  #reportedBytes = 0;
  #scheduled = false;
  #paused = false;
  #failure: { readonly code: number; readonly reason: string } | undefined;
  #closeRequest: { readonly code: number; readonly reason: string } | undefined;
  #terminateTimer: NodeJS.Timeout | undefined;
  readonly #closeTimeout: number;

  constructor(channel: Channel, owner: ConnectionOwner, flusher: FlushScheduler, options: ConnectionOptions) {
    warnOfUnknownOptions('Connection', options, { framing: true, closeTimeout: true });
    this.channel = channel;
    this.owner = owner;
    this.#flusher = flusher;
    const { writer, reader } = options.framing();
    this.#writer = writer;
    this.#reader = reader;
    this.#closeTimeout = options.closeTimeout;
    channel.attach(this);
    endAtExpiry(channel, () => {
      this.fail(CloseCode.GoingAway, 'a certificate of the connection has expired');
      channel.terminate();
    });
  }

  get remote(): string {
    return this.channel.remote;
  }

  /** Resolves once the channel has released its resources. */
  get ended(): Promise<void> {
    return this.channel.ended;
  }

  /** Sets the frame types that the remote side may send from now on. */
  accept(...types: readonly FrameType[]): void {
    this.#reader.accept(types);
  }

  /** @internal Keeps the queue before messages of the class `control` short: see `SendWindow`. */
  limitInFlight(): void {
    const challenge = this.channel.challenge?.bind(this.channel);
    if (challenge !== undefined && this.channel.reportsPongs === true && this.isOpen)
      this.#window = new SendWindow(challenge);
  }

  /** Schedules `onFlush` and a write of the queue for the end of this turn. */
  schedule(): void {
    if (this.#scheduled) return;
    this.#scheduled = true;
    this.#flusher.add(this);
  }

  /** Queues an encoded batch of `count` messages until the end of this turn. The caller must bound the queue. */
  offer(type: FrameType, cls: FrameClass, bytes: Uint8Array, count = 1): void {
    this.schedule();
    this.#writer.offer(type, cls, bytes, count);
  }

  /** Memory for a message that is offered at once, within `onFlush`. */
  get allocate(): Allocate {
    return this.#memory.allocate;
  }

  flush(): void {
    this.#send(false);
  }

  /** @param isScheduled Whether a flush is still to come in this turn. */
  #send(isScheduled: boolean): void {
    this.#releaseMemory();
    try {
      this.owner.onFlush();
    } finally {
      // The flag is cleared only now: messages offered during `onFlush` are written below, and need no other flush.
      this.#scheduled &&= isScheduled;
    }
    // The owner may have more to send, even if none of its messages could be encoded.
    if (!this.#pump() && this.isOpen && this.#isDrained) this.owner.onDrain();
  }

  #releaseMemory(): void {
    if (this.channel.freesFrames === true && this.#isDrained) this.#memory.release();
  }

  get #isDrained(): boolean {
    return this.channel.unsent === 0 && this.#writer.pendingBytes() === 0;
  }

  /**
   * Flushes early if enough messages are waiting and the socket has drained. The remote side can then process them
   * while this turn produces the rest. Otherwise, the two sides of a busy connection would alternate.
   * @param messages The number of messages that wait in the owner.
   * @param open The number of open calls on this connection.
   */
  hasten(messages: number, open: number): void {
    if (messages < EARLY_FLUSH_MESSAGES || messages * EARLY_FLUSH_DIVISOR < open || this.channel.unsent > 0) return;
    this.#send(true);
  }

  /** The number of queued messages of one class, or by default of all classes. */
  pendingMessages(cls?: FrameClass): number {
    return this.#writer.pendingMessages(cls);
  }

  /** The bytes of the queued messages. */
  pendingBytes(cls?: FrameClass): number {
    return this.#writer.pendingBytes(cls);
  }

  get isOpen(): boolean {
    return this.channel.isOpen;
  }

  /** Whether a message that is offered now can still be sent. */
  get takesMore(): boolean {
    return this.#closeRequest === undefined && this.isOpen;
  }

  /** @returns whether any frame was written. */
  #pump(): boolean {
    if (!this.isOpen) return false;
    const { channel } = this;
    let wrote = false;
    while (channel.unsent <= HIGH_WATER_MARK) {
      const window = this.#windowOfNextFrame;
      const frame = this.#writer.nextFrame(window?.capacity(this.pendingBytes()), this.allocate);
      if (frame === undefined) {
        if (this.#closeRequest !== undefined) channel.close(this.#closeRequest.code, this.#closeRequest.reason);
        break;
      }
      if (!wrote) channel.cork();
      wrote = true;
      channel.write(frame);
      window?.onSent(frame.length);
    }
    if (wrote) channel.uncork();
    this.#releaseMemory();
    if (!wrote) return false;
    this.#hasWritten = true;
    this.owner.onDrain();
    return true;
  }

  /** Control messages never wait, and a closing connection writes all that it has. */
  get #windowOfNextFrame(): SendWindow | undefined {
    if (this.#window === undefined || this.#closeRequest !== undefined) return undefined;
    return this.pendingMessages('control') === 0 && this.pendingMessages() > 0 ? this.#window : undefined;
  }

  onPong(): void {
    if (this.channel.reportsPongs !== true) this.#window = undefined;
    this.#window?.onPong();
    this.#pump();
  }

  onFrame(frame: Uint8Array): void {
    if (this.#failure !== undefined) return;
    try {
      for (const { type, bytes } of this.#reader.read(frame)) this.owner.onMessage(type, bytes);
      this.owner.onUnfinished?.(this.#reader.heldBytes ?? 0);
    } catch (error) {
      // An error caused by input closes only this connection.
      this.fail(CloseCode.Protocol, errorMessage(error));
    }
  }

  onDrain(): void {
    this.#pump();
  }

  onViolation(reason: string): void {
    this.fail(CloseCode.Protocol, reason);
  }

  onHalfClosed(): void {
    if (this.owner.onHalfClosed !== undefined) this.owner.onHalfClosed();
    else this.close(CloseCode.GoingAway, 'the other side has ended');
  }

  onClosed(code: number, reason: string): void {
    clearTimeout(this.#terminateTimer);
    const { code: ownCode, reason: ownReason } = this.#failure ?? { code, reason };
    this.owner.onClosed(ownCode, ownReason === '' ? describe(ownCode) : ownReason);
  }

  /** Pauses or resumes reading. Pausing applies backpressure to the remote side. */
  pause(paused: boolean): void {
    if (paused === this.#paused || (paused && (this.#closeRequest ?? this.#failure) !== undefined)) return;
    this.#paused = paused;
    this.channel.pause(paused);
  }

  /**
   * Checks that the remote side is alive, and shows it that this side is. A connection that moves bytes is alive.
   * @param now The time of the `AwakeClock`, in milliseconds.
   */
  tick(now: number, keepAlive: KeepAliveOptions): void {
    const { channel } = this;
    this.#releaseMemory();
    this.#memory.abandon();
    // While reading is paused, the only evidence of liveness is that the remote side accepts output.
    const bytes = this.#paused ? channel.taken : channel.received;
    const liveness = this.#idleDetector.judge(now, bytes, keepAlive);
    if (liveness === 'dead') {
      this.fail(CloseCode.Silent, this.#paused ? 'it does not read' : 'it was silent for too long');
      channel.terminate();
    } else if (!this.isOpen) return;
    else if (this.#paused) {
      // The remote side's pings go unread, so send an unsolicited keep-alive. Unsent data has the same effect.
      if (channel.unsent === 0) channel.ping();
    } else if (this.#isProgressDue() || liveness === 'ping') channel.ping();
  }

  /** Whether to send a keep-alive: the sender of a long message cannot see it arrive, and its pings wait behind it. */
  #isProgressDue(): boolean {
    const { received, unsent } = this.channel;
    const isDue = !this.#hasWritten && unsent === 0 && received - this.#reportedBytes >= PROGRESS_BYTES;
    if (isDue || this.#hasWritten) this.#reportedBytes = received;
    this.#hasWritten = false;
    return isDue;
  }

  /** Flushes, sends the reason, and closes. Input is delivered until then. */
  close(code: CloseCode, reason: string): void {
    if (this.#closeRequest !== undefined || this.#failure !== undefined) return;
    this.#closeRequest = { code, reason: fitReason(reason) };
    this.pause(false);
    this.#terminateTimer = setTimeout(() => this.channel.terminate(), this.#closeTimeout);
    this.flush();
  }

  /** Closes because of a fault of the remote side. No more input is delivered. */
  fail(code: CloseCode, reason: string): void {
    if (this.#failure !== undefined) return;
    this.#failure = { code, reason };
    this.pause(false);
    this.channel.close(code, fitReason(reason));
  }
}

function describe(code: number): string {
  return code === ABNORMAL_CLOSE ? 'the connection broke' : `closed with code ${String(code)}`;
}
