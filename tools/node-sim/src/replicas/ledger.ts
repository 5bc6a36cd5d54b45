import type { EntryBatch } from '@lolraft/raft-core';
import { checkAt } from '@lolraft/raft-core/internal';
import type { Row } from './app.js';
import { Violation } from '../world/world.js';

/** A result that a client has received from the leader of `term`. The price is undefined if the command has failed. */
interface Result {
  readonly id: number;
  readonly price: number | undefined;
  readonly index: number;
  readonly term: number;
}

/** The results that clients have of one cluster, and the reports that make them binding. */
export class Ledger {
  readonly results: Result[] = [];
  /** The index of the report that began a dispute. That ends when a majority agrees after `keep`. */
  disputedAt: number | undefined;
  keptAt = 0;
  /** By term and index: the check entries that any node has stored. */
  readonly #stored = new Map<string, ReturnType<typeof checkAt>>();
  readonly #reports: { after: number; mark: number; index: number; term: number }[] = [];
  #commitIndex: number | undefined;

  stored(batch: EntryBatch): void {
    for (let index = batch.firstIndex; index <= batch.lastIndex; index++)
      this.#stored.set(`${batch.term(index)} ${index}`, checkAt(batch, index));
  }

  /** The entries after `base` and up to `commitIndex` are committed. */
  committed(base: number, commitIndex: number, termAt: (index: number) => number | undefined): void {
    for (this.#commitIndex ??= base; this.#commitIndex < commitIndex; ) {
      const index = ++this.#commitIndex;
      const term = termAt(index) ?? 0;
      const check = this.#stored.get(`${term} ${index}`);
      if (check?.type === 'keep') this.keptAt = index;
      if (check?.type !== 'report') continue;
      if (check.digests.some(({ support }) => support === 'disputed')) this.disputedAt ??= index;
      else if (
        this.keptAt > (this.disputedAt ?? Infinity) &&
        check.digests.some(({ kind, support }) => kind === 'state' && support === 'majority')
      )
        [this.keptAt, this.disputedAt] = [check.mark, undefined];
      const after = check.digests.find(({ kind }) => kind === 'results')?.after;
      if (after !== undefined) this.#reports.push({ after, mark: check.mark, index, term });
    }
  }

  /** The index of the report that makes a result binding. That of a later leader does not. */
  reportOf({ index, term }: Result): number | undefined {
    const report = this.#reports.find(({ after, mark }) => after < index && index <= mark);
    return report !== undefined && report.term <= term ? report.index : undefined;
  }

  /**
   * Rule 23: a replica that serves its state after a report has the results of that report.
   * @param isCorrect whether all code is equal and deterministic. Each result is binding at once then.
   */
  check(node: string, applied: number, rows: readonly Row[], isCorrect: boolean): void {
    for (const [id, , booked, fired] of rows)
      if (booked !== 1 || fired > 1)
        throw new Violation(`applied twice: ${node} has booking ${id} ${booked} times, its timer ${fired}`);
    const prices = new Map(rows.map(([id, price]) => [id, price]));
    for (const result of this.results) {
      const { id, price, index } = result;
      const isExempt = index < this.keptAt || this.disputedAt !== undefined;
      const bindsAt = isCorrect ? index : isExempt ? undefined : this.reportOf(result);
      if (applied >= (bindsAt ?? Infinity) && prices.get(id) !== price)
        throw new Violation(
          `lost result: booking ${id} at ${index} cost ${String(price)}, and ${node} serves ${String(prices.get(id))}`,
        );
    }
  }
}
