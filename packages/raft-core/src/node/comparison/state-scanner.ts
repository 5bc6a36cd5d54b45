import { TimeSlicer } from '../../internal/time-slicer.js';
import { checkedBytes } from '../../model/copy-bytes.js';
import { invariant } from '../../model/errors.js';
import type { SnapshotSource } from '../../ports/app.js';
import { type Digest, digestOf, type Round } from './check-entry.js';
import type { ComparisonDeps } from './deps.js';
import { STEP_BYTES, StreamHash } from './hashes.js';

/** A state of up to this many bytes is scanned at every mark. */
const SMALL_STATE = 64 * 1024;
/** The pause after the scan of a larger state, as a multiple of its duration. */
const PAUSE_FACTOR = 100;

/** Hashes a view in slices, and releases it. @throws what the app throws. */
async function digestState(
  view: SnapshotSource,
  slicer: TimeSlicer,
  isCancelled = (): boolean => false,
): Promise<StreamHash> {
  const hash = new StreamHash();
  try {
    for await (const piece of view.read()) {
      checkedBytes(piece, "each item of the list that a view's read() returns");
      for (let at = 0; at < piece.length; at += STEP_BYTES) {
        hash.add(piece.subarray(at, at + STEP_BYTES));
        await slicer.yieldIfDue();
        if (isCancelled()) return hash;
      }
    }
    return hash;
  } finally {
    view.release?.();
  }
}

/** Digests the whole state in the background, one mark at a time. */
export class StateScanner {
  /** The last scan, until it is compared. Clearing it cancels the scan. */
  round: Round | undefined;
  /** The scan that is running, if any. This promise never rejects. */
  running: Promise<void> | undefined;
  /** The last scan: its milliseconds, when the next one is due, and the version of the app. */
  last: { readonly duration: number; readonly dueAt: number; readonly version: number | undefined } | undefined;
  readonly #deps: ComparisonDeps;
  #hasFailed = false;

  constructor(deps: ComparisonDeps) {
    this.#deps = deps;
  }

  get isDue(): boolean {
    const { app, host } = this.#deps;
    return (
      this.last === undefined || host.now() >= this.last.dueAt || app.comparison?.version?.() !== this.last.version
    );
  }

  /**
   * Begins a scan. It takes the view at once, so the app must be idle.
   * @param label The digest's kind and format, if the view is not that of `AppComparison.state`.
   */
  begin(
    at: Round,
    takeView: () => SnapshotSource,
    isUrgent: () => boolean,
    label?: Pick<Digest, 'kind' | 'format'>,
  ): void {
    invariant(this.running === undefined, 'a replica runs one scan at a time');
    const { app, group, host } = this.#deps;
    const { comparison } = app;
    const [startedAt, version, order] = [host.now(), comparison?.version?.(), comparison?.keyOrder?.digest()];
    const digests: Digest[] = [];
    const isCancelled = (): boolean => this.round?.digests !== digests;
    const scan = async (): Promise<void> => {
      const { value, size } = await digestState(takeView(), new TimeSlicer(host.clock, { isUrgent }), isCancelled);
      if (isCancelled()) return;
      digests.push({ ...digestOf('state', comparison, value), ...label });
      if (order !== undefined) digests.push(digestOf('order', comparison, order >>> 0));
      const duration = host.now() - startedAt;
      this.last = { duration, version, dueAt: size > SMALL_STATE ? host.now() + PAUSE_FACTOR * duration : -Infinity };
      this.#hasFailed = false;
    };
    this.round = { ...at, digests };
    this.running = scan()
      .catch((error: unknown) => {
        if (!this.#hasFailed && !isCancelled()) host.events.emit('digestFailed', { group, index: at.mark, error });
        this.#hasFailed = true;
        this.round = undefined;
      })
      .then(() => {
        this.running = undefined;
        this.#deps.wake();
      });
  }
}
