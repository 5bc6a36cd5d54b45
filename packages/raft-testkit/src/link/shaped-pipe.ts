import type { Socket } from 'node:net';
import type { LinkShape } from './shape.js';

/** One write carries the bytes of at most this time, so that a slow link delivers steadily. */
const PACKET_MS = 10;
/** Bytes are scheduled this far ahead, so that a late timer does not lower the rate. */
const LOOKAHEAD_MS = 100;
/** Bounds the memory of a link that has a delay but no rate. */
const MAX_IN_FLIGHT_BYTES = 64 * 2 ** 20;

/** Bytes, the end of the source's output, or the close of the source. */
type Packet = Buffer | 'end' | 'close';

/** Forwards one direction of a connection with a delay and a rate, in order and with backpressure. */
export class ShapedPipe {
  readonly #source: Socket;
  readonly #sink: Socket;
  readonly #shape: () => LinkShape;
  readonly #onDelivered: (bytes: number) => void;
  /** Read, but not scheduled yet, so a change of the shape still applies. */
  readonly #waiting: Packet[] = [];
  readonly #inFlight: { readonly packet: Packet; readonly due: number }[] = [];
  #inFlightBytes = 0;
  /** When the last scheduled byte has entered the link. */
  #busyUntil = 0;
  #isHeld = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(source: Socket, sink: Socket, shape: () => LinkShape, onDelivered: (bytes: number) => void) {
    this.#source = source;
    this.#sink = sink;
    this.#shape = shape;
    this.#onDelivered = onDelivered;
    source.on('data', (bytes: Buffer) => this.#enqueue(bytes));
    source.once('end', () => this.#enqueue('end')).once('close', () => this.#enqueue('close'));
    sink.on('drain', () => this.#advance()).once('close', () => this.#advance());
  }

  hold(isHeld: boolean): void {
    this.#isHeld = isHeld;
    this.#advance();
  }

  #enqueue(packet: Packet): void {
    this.#waiting.push(packet);
    this.#advance();
  }

  #advance(): void {
    clearTimeout(this.#timer);
    if (this.#isHeld || this.#sink.destroyed) {
      this.#source.pause();
      return;
    }
    const now = performance.now();
    this.#schedule(now);
    this.#deliver(now);
    const hasBacklog = this.#waiting.length > 0;
    if (hasBacklog || this.#sink.writableNeedDrain || this.#inFlightBytes > MAX_IN_FLIGHT_BYTES) this.#source.pause();
    else this.#source.resume();
    const next = Math.min(this.#inFlight[0]?.due ?? Infinity, hasBacklog ? now + PACKET_MS : Infinity);
    if (next < Infinity) this.#timer = setTimeout(() => this.#advance(), Math.ceil(next - now));
  }

  #schedule(now: number): void {
    const { rate, roundTrip } = this.#shape();
    const maxBytes = Math.ceil((rate * PACKET_MS) / 1000);
    this.#busyUntil = Math.max(this.#busyUntil, now);
    while (this.#busyUntil < now + LOOKAHEAD_MS) {
      let packet = this.#waiting.shift();
      if (packet === undefined) return;
      if (typeof packet !== 'string') {
        if (packet.length > maxBytes) this.#waiting.unshift(packet.subarray(maxBytes));
        packet = packet.subarray(0, maxBytes);
        this.#busyUntil += (packet.length / rate) * 1000;
        this.#inFlightBytes += packet.length;
      }
      this.#inFlight.push({ packet, due: this.#busyUntil + roundTrip / 2 });
    }
  }

  #deliver(now: number): void {
    for (let first = this.#inFlight[0]; first !== undefined && first.due <= now; first = this.#inFlight[0]) {
      this.#inFlight.shift();
      const { packet } = first;
      if (packet === 'end') this.#sink.end();
      else if (packet === 'close') this.#sink.destroySoon();
      else {
        this.#inFlightBytes -= packet.length;
        this.#sink.write(packet);
        this.#onDelivered(packet.length);
      }
    }
  }
}
