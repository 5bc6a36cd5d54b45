import { errorMessage } from '@lolraft/raft-core/internal';
import { describeKey } from '../machine/values/salvage.js';
import type { StateFiles } from '../machine/values/state-files.js';

const STEP_PAUSE_MS = 100;
/**
 * @limit Milliseconds between two background checks of all values; 10 s after a start, or with damage. A check reads up
 * to 2.5 MiB or 320 values a second.
 */
const PASS_PAUSE_MS = 3_600_000;
/** Before the first pass, after an incomplete one, and while there is damage, so that a repair shows soon. */
const SHORT_PASS_PAUSE_MS = 10_000;
/**
 * Limits the memory and the log lines that a broken disk causes.
 * @limit Damaged values that one background check names in the log.
 */
const MAX_NAMED_VALUES = 1_000;
const ADVICE = 'See "Damage" in docs/kvs-storage.md';

/**
 * Slowly reads all values in the segments of a node, and reports damage. It never stops the node: that still serves
 * all other keys, and its peers may be damaged too.
 */
export class ValueScrubber {
  /** For status and health. It names no key, because their readers may have no right to keys. */
  readonly note = {
    name: 'values',
    kind: 'values',
    severity: 'error' as const,
    problem: (): string | undefined =>
      this.#reported.size === 0 ? undefined : `stored values are damaged: the log names their keys. ${ADVICE}`,
  };
  readonly #groups = new Map<string, StateFiles>();
  readonly #warn: (text: string) => void;
  /** The group of each finding. */
  #reported = new Map<string, string>();
  /** Whether the last pass has missed values, such as those of a state that was still loading. */
  #isIncomplete = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(warn: (text: string) => void) {
    this.#warn = warn;
  }

  add(group: string, files: StateFiles | undefined): void {
    if (files !== undefined) this.#groups.set(group, files);
  }

  remove(group: string): void {
    this.#groups.delete(group);
  }

  start(): void {
    this.#schedule(this.pass(), SHORT_PASS_PAUSE_MS);
  }

  /** Checks each group once. It logs only damage that the last pass has not found. */
  *pass(): Generator<void, void> {
    const found = new Map<string, string>();
    this.#isIncomplete = false;
    for (const [group, files] of this.#groups) {
      const isComplete = yield* files.check(({ keyBytes, modRevision }, { message }, isCurrent) => {
        if (found.size >= MAX_NAMED_VALUES) return;
        const location = isCurrent ? `at revision ${modRevision}` : 'in its history';
        const name = `${describeKey(keyBytes)} has a damaged value ${location}`;
        if (!this.#reported.has(name)) this.#warn(`the key ${name}: ${message}. ${ADVICE}`);
        found.set(name, group);
        this.#reported.set(name, group);
      });
      // A group that has stopped still has its damage.
      if (!isComplete) for (const [name, owner] of this.#reported) if (owner === group) found.set(name, group);
      this.#isIncomplete ||= !isComplete;
      yield;
    }
    this.#reported = found;
  }

  get #passPauseMs(): number {
    return this.#isIncomplete || this.#reported.size > 0 ? SHORT_PASS_PAUSE_MS : PASS_PAUSE_MS;
  }

  #schedule(pass: Iterator<void>, delay: number): void {
    this.#timer = setTimeout(() => {
      if (this.#step(pass)) this.#schedule(pass, STEP_PAUSE_MS);
      else this.#schedule(this.pass(), this.#passPauseMs);
    }, delay).unref();
  }

  /** @returns whether the pass has more steps. */
  #step(pass: Iterator<void>): boolean {
    try {
      return pass.next().done !== true;
    } catch (error) {
      this.#warn(`the check of stored values has ended early, and is repeated later: ${errorMessage(error)}`);
      return false;
    }
  }

  close(): void {
    clearTimeout(this.#timer);
  }
}
