import { crc32c } from '../../../model/crc32c.js';
import { InvalidArgumentError, SnapshotNotFoundError } from '../../../model/errors.js';
import type { NodeId } from '../../../model/ids.js';
import { MAX_CHUNK_BYTES, type SnapshotPull } from '../../../model/messages.js';
import { sameTag } from '../../../model/snapshot-record.js';
import type { SnapshotTag } from '../../../model/state.js';
import type { SnapshotRetention } from '../snapshot-retention.js';
import type { SnapshotReader } from '../snapshot-reader.js';
import { openSnapshotBytes } from '../parts/open-snapshot.js';
import type { SnapshotDeps } from '../deps.js';
import { MAX_WINDOW } from './pull.js';

/** The limit on queued pulls. Further ones are dropped, and the peer repeats them. */
const MAX_WAITING = 256;
/** The limit per peer, so that one peer cannot fill the queue. */
const MAX_OPEN_PER_PEER = MAX_WINDOW;
/** A read takes several turns of a busy event loop, so several chunks of a peer are read at once. */
const MAX_READS_PER_PEER = 8;
/** The limit on reads for all peers. It bounds the memory and disk load. */
const MAX_READS = 32;

interface PeerPull {
  readonly from: NodeId;
  readonly pull: SnapshotPull;
  /** One for each read, because Node warns of a signal with many listeners. */
  readonly stop: AbortController;
}

function countFrom(pulls: readonly PeerPull[], peer: NodeId): number {
  return pulls.filter(({ from }) => from === peer).length;
}

/** Serves this node's snapshots in chunks. Pulls are stateless, except that each pins its snapshot. */
export class SnapshotServer {
  readonly #deps: SnapshotDeps;
  /** Knows which snapshots belong to this group. Only those may be read. */
  readonly #retention: Pick<SnapshotRetention, 'holds' | 'pin'>;
  readonly #reader: Pick<SnapshotReader, 'onReadError'>;
  readonly #waiting: PeerPull[] = [];
  readonly #reading: PeerPull[] = [];
  #stopped = false;

  constructor(
    deps: SnapshotDeps,
    retention: Pick<SnapshotRetention, 'holds' | 'pin'>,
    reader: Pick<SnapshotReader, 'onReadError'>,
  ) {
    this.#deps = deps;
    this.#retention = retention;
    this.#reader = reader;
  }

  stop(): void {
    this.#waiting.length = 0;
    this.#stopped = true;
    for (const { stop } of this.#reading) stop.abort();
  }

  pull(from: NodeId, pull: SnapshotPull): void {
    this.#retention.pin(pull.tag);
    if (this.#stopped || this.#waiting.length >= MAX_WAITING) return;
    // Drop a repeat of a pull that is still queued or being read.
    const isSame = (other: PeerPull): boolean =>
      other.from === from && other.pull.offset === pull.offset && sameTag(other.pull.tag, pull.tag);
    const open = [...this.#reading, ...this.#waiting];
    if (open.some(isSame) || countFrom(open, from) >= MAX_OPEN_PER_PEER) return;
    this.#waiting.push({ from, pull, stop: new AbortController() });
    this.#serveNext();
  }

  /** Begins the oldest pull that the limits allow. */
  #serveNext(): void {
    if (this.#reading.length >= MAX_READS) return;
    const next = this.#waiting.find(({ from }) => countFrom(this.#reading, from) < MAX_READS_PER_PEER);
    if (next === undefined) return;
    this.#waiting.splice(this.#waiting.indexOf(next), 1);
    this.#reading.push(next);
    void this.#respond(next.from, next.pull, next.stop.signal).finally(() => {
      this.#reading.splice(this.#reading.indexOf(next), 1);
      this.#serveNext();
    });
  }

  async #respond(to: NodeId, { tag, offset, length }: SnapshotPull, signal: AbortSignal): Promise<void> {
    if (!this.#retention.holds(tag)) {
      this.#deps.send(to, { type: 'snapshotGone', tag });
      return;
    }
    try {
      const bytes = await this.#read(tag, offset, Math.min(length, MAX_CHUNK_BYTES), signal);
      if (this.#stopped) return;
      // No bytes means that the peer expects a larger resource. A diverged replica serves nothing.
      if (bytes.length === 0 || this.#deps.comparison.refusal !== undefined) {
        this.#deps.send(to, { type: 'snapshotGone', tag });
        return;
      }
      this.#deps.send(to, { type: 'snapshotChunk', tag, offset, bytes, checksum: crc32c(bytes) });
      this.#deps.events.emit('snapshotServed', { group: this.#deps.group, peer: to, bytes: bytes.length });
    } catch (error) {
      if (this.#stopped) return;
      // Report only a missing resource. Other errors may be transient, and the peer repeats its pull.
      if (error instanceof SnapshotNotFoundError) this.#deps.send(to, { type: 'snapshotGone', tag });
      this.#deps.events.emit('snapshotFailed', { group: this.#deps.group, what: 'serve', error });
      this.#reader.onReadError(tag, error);
    }
  }

  async #read(tag: SnapshotTag, from: number, length: number, signal: AbortSignal): Promise<Uint8Array> {
    const bytes = new Uint8Array(length);
    let at = 0;
    try {
      for await (const piece of openSnapshotBytes(this.#deps.store, tag, { from, length, signal })) {
        const part = piece.subarray(0, length - at);
        bytes.set(part, at);
        at += part.length;
        if (at === length) break;
      }
    } catch (error) {
      // `from` is beyond the end.
      if (!(error instanceof InvalidArgumentError)) throw error;
    }
    return bytes.subarray(0, at);
  }
}
