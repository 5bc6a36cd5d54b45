import type { Contents } from '../services/service.js';
import { Violation } from '../world/world.js';

/** What the clients know of the writes to production. */
export class Writes {
  /** Also those to other clusters. */
  readonly ids: number[] = [];
  /** The writes that production may have. */
  #possible = new Set<number>();
  #acknowledged = new Map<number, { readonly value: string; readonly at: number }>();

  /** The id for a write to another cluster. */
  foreign(): number {
    return this.ids.push(this.ids.length + 1);
  }

  begin(): number {
    const id = this.foreign();
    this.#possible.add(id);
    return id;
  }

  acknowledged(id: number, value: string, at: number): void {
    this.#acknowledged.set(id, { value, at });
  }

  /**
   * Checks that `contents` has all writes that were acknowledged up to `time`, and none of another history.
   * @param hasConsent whether the operator has accepted other values.
   */
  check(what: string, contents: Contents, time: number, hasConsent = false): void {
    const due = [...this.#acknowledged].filter(([, { at }]) => at <= time).map(([id]) => id);
    const lost = due.filter((id) => !contents.has(id));
    if (lost.length > 0)
      throw new Violation(`lost write: ${what} lacks ${lost.length} of ${due.length}, first ${String(lost[0])}`);
    for (const [id, value] of contents) {
      if (id > 0 && !this.#possible.has(id)) throw new Violation(`foreign write: ${what} has ${id}`);
      const known = this.#acknowledged.get(id)?.value ?? value;
      if (known !== value && !hasConsent)
        throw new Violation(`changed write: ${id} was ${known}, and ${what} has ${value}`);
    }
  }

  /** Production continues with these contents, after a restore or a recovery. What it has lost must not return. */
  continueWith(contents: Contents, now: number): void {
    const kept = [...contents].filter(([id]) => id > 0);
    this.#possible = new Set(contents.keys());
    this.#acknowledged = new Map(kept.map(([id, value]) => [id, { value, at: this.#acknowledged.get(id)?.at ?? now }]));
  }
}
