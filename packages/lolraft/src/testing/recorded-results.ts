import { type EntryBatch, type SessionTable, systemClock } from '@lolraft/raft-core';
import {
  areComparable,
  checkAt,
  type Digest,
  digestOf,
  digestState,
  ResultDigest,
  TimeSlicer,
} from '@lolraft/raft-core/internal';
import { decode } from '@lolraft/app/internal';
import { bytesOf, isSameResult, resultOf, show, stateDifference } from './difference.js';
import { AppTestError, type ReplayDifference } from './errors.js';
import { describeStep, type Instance, type Step } from './instance.js';
import type { SnapshotData } from './stored-data.js';

/** The commands between two marks of the log. */
interface Span {
  /** The first commands, with the responses of the replay. */
  readonly first: { readonly step: Step; readonly response: Uint8Array }[];
  count: number;
  /** The number of commands whose results have not been compared yet. */
  uncompared: number;
  lastIndex: number;
}

const MAX_LISTED = 5;

function newSpan(): Span {
  return { first: [], count: 0, uncompared: 0, lastIndex: 0 };
}

export function isCommand({ kind }: Step): boolean {
  return kind === 'command' || kind === 'timer';
}

export function differenceAt({ index, name, input }: Step): ReplayDifference {
  return { index, command: name, input: decode(input) };
}

export function resultDiffers(step: Step, old: Uint8Array, response: Uint8Array, code = 'the new code'): AppTestError {
  const [recorded, replayed] = [resultOf(old), resultOf(response)];
  return new AppTestError(
    'REPLAY_DIFFERS',
    `at index ${step.index}, ${describeStep(step)} gave ${show(recorded)}, and ${code} gives ${show(replayed)}`,
    { difference: { ...differenceAt(step), recorded, replayed } },
  );
}

/**
 * Compares a replay with the recorded results: the digests in the check entries of the log, and the state and the
 * cached responses in the snapshot. Each method throws `REPLAY_DIFFERS` on a mismatch.
 */
export class RecordedResults {
  /** The number of commands whose results were compared. */
  compared = 0;
  readonly #instance: Instance;
  readonly #code: string;
  readonly #results: ResultDigest;
  #span = newSpan();
  /** The last mark, whose report follows later in the log. */
  #marked: { readonly index: number; readonly digests: readonly Digest[]; readonly span: Span } | undefined;
  /** The commands since the state was last known to be equal. */
  #sinceState = newSpan();

  /** @param code names the code of `instance` in messages. @param base the snapshot with which the replay begins. */
  constructor(instance: Instance, code: string, base: SnapshotData | undefined) {
    this.#instance = instance;
    this.#code = code;
    this.#results = new ResultDigest(base?.index ?? 0, instance.app.comparison, base?.digests);
  }

  /** @param cached The response cached in the snapshot's session table, if any. */
  applied(step: Step, response: Uint8Array, cached: ReturnType<SessionTable['answered']>): void {
    this.#results.add(step.index, response);
    if (!isCommand(step)) return;
    const isCached = cached !== undefined && 'value' in cached && cached.index === step.index;
    if (isCached && !isSameResult(cached.value, response))
      throw resultDiffers(step, cached.value, response, this.#code);
    if (isCached) this.compared++;
    else this.#span.uncompared++;
    for (const span of [this.#span, this.#sinceState]) {
      if (span.count++ < MAX_LISTED) span.first.push({ step, response });
      span.lastIndex = step.index;
    }
  }

  /** Handles an entry that is not a command. */
  async passed(batch: EntryBatch, index: number): Promise<void> {
    const check = checkAt(batch, index);
    if (check !== undefined) this.#results.pass(check, index);
    if (check?.type === 'mark') await this.#mark(index, check.withState);
    else if (check?.type === 'report' && check.mark === this.#marked?.index) this.#report(check.digests);
  }

  /** The replay has reached the index of the snapshot. */
  async reached(snapshot: SnapshotData): Promise<void> {
    const replayed = await this.#instance.stateBytes();
    if (replayed === undefined) return;
    const difference = await stateDifference(await bytesOf(snapshot), replayed);
    if (difference === undefined) return;
    const { path, values } = difference;
    const what =
      `${path} is ${values[0]} in the snapshot of index ${snapshot.index}, ` + `and ${values[1]} with ${this.#code}`;
    throw this.#differs(what, this.#sinceState);
  }

  async #mark(index: number, withState: boolean): Promise<void> {
    const digests = [...(this.#results.round?.digests ?? [])];
    const { comparison } = this.#instance.app;
    const view = withState ? comparison?.state?.() : undefined;
    const hash = view && (await digestState(view, new TimeSlicer(systemClock(), { isUrgent: () => true })));
    if (hash !== undefined) digests.push(digestOf('state', comparison, hash.value));
    this.#marked = { index, digests, span: this.#span };
    this.#span = newSpan();
  }

  #report(recorded: readonly Digest[]): void {
    const { index, digests = [], span = newSpan() } = this.#marked ?? {};
    for (const own of digests) {
      const digest = recorded.find((each) => areComparable(each, own) && each.support !== 'disputed');
      if (digest === undefined) continue;
      if (digest.value !== own.value)
        throw own.kind !== 'state'
          ? this.#differs(`${this.#code} gives another result or another state than the log has recorded`, span)
          : this.#differs(
              `${this.#code} gives another state at index ${index} than the log has recorded`,
              this.#sinceState,
            );
      if (own.kind === 'results') this.compared += span.uncompared;
      if (own.kind === 'state') this.#sinceState = { ...this.#span, first: [...this.#span.first] };
    }
  }

  #differs(what: string, { first, count, lastIndex }: Span): AppTestError {
    const [earliest] = first;
    if (earliest === undefined) return new AppTestError('REPLAY_DIFFERS', what);
    const list = first.map(
      ({ step, response }) => `\n  ${step.index}: ${describeStep(step)} gives ${show(resultOf(response))}`,
    );
    const which =
      count === 1 ? 'this command' : `among the ${count} commands up to index ${lastIndex}, which begin with`;
    return new AppTestError(
      'REPLAY_DIFFERS',
      `${what}. The cause is ${which}:${list.join('')}\n` +
        `With the old code as the option against, replay shows the exact command and both values`,
      { difference: { ...differenceAt(earliest.step), replayed: resultOf(earliest.response) } },
    );
  }
}
