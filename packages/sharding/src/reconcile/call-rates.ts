import type { ServiceView } from '../survey/service-view.js';

interface Reading {
  readonly leader: string;
  readonly calls: number;
  readonly at: number;
  readonly rate: number | undefined;
}

/** Calls per second of each group, between the last two reports of its leader. */
export class CallRates {
  #readings = new Map<string, Reading>();

  /** Call it once for each survey. @param now Monotonic milliseconds. */
  update(view: ServiceView, now: number): void {
    const readings = new Map<string, Reading>();
    for (const group of Object.keys(view.map.groups)) {
      const report = view.leader(group);
      if (report === undefined) continue;
      const { id: leader, calls } = report;
      const last = this.#readings.get(group);
      const isComparable = last?.leader === leader && calls >= last.calls && now > last.at;
      const rate = isComparable ? (1000 * (calls - last.calls)) / (now - last.at) : last?.rate;
      readings.set(group, { leader, calls, at: now, rate });
    }
    this.#readings = readings;
  }

  /** Undefined if it is not known yet. */
  of(group: string): number | undefined {
    return this.#readings.get(group)?.rate;
  }

  get total(): number {
    return [...this.#readings.values()].reduce((sum, { rate = 0 }) => sum + rate, 0);
  }
}
