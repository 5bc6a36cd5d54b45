import process from 'node:process';
import type { SeedResult } from '../sim/run-seed.js';

/** Totals over many runs. */
export class Summary {
  readonly #startedAt = performance.now();
  readonly #cpu = process.cpuUsage();
  readonly failed: number[] = [];
  passed = 0;
  inputs = 0;
  committed = 0;
  calls = 0;
  undecided = 0;

  add({ seed, violation, inputs, committed, calls, undecided }: SeedResult): void {
    if (violation === undefined) this.passed++;
    else this.failed.push(seed);
    this.inputs += inputs;
    this.committed += committed;
    this.calls += calls.ok + calls.notApplied + calls.unknown;
    this.undecided += undecided;
  }

  get runs(): number {
    return this.passed + this.failed.length;
  }

  get seconds(): number {
    return (performance.now() - this.#startedAt) / 1_000;
  }

  /** CPU time, which measures speed even while other programs run. */
  get cpuSeconds(): number {
    const { user, system } = process.cpuUsage(this.#cpu);
    return (user + system) / 1_000_000;
  }

  /** A human-readable summary line, including the failed seeds. */
  get line(): string {
    const rate = (seconds: number): number => Math.round(this.inputs / Math.max(seconds, 0.001));
    const failed = this.failed.length === 0 ? '' : ` (seeds ${this.failed.join(', ')})`;
    const speed = `${rate(this.seconds)}/s, ${rate(this.cpuSeconds)} per CPU second`;
    return (
      `${this.passed} passed, ${this.failed.length} failed${failed}; ${this.committed} entries, ` +
      `${this.calls} calls, ${this.inputs} inputs, ${speed}, ${this.seconds.toFixed(1)} s`
    );
  }

  toJSON(): object {
    const { passed, failed, inputs, committed, calls, undecided, seconds, cpuSeconds } = this;
    return { passed, failed, inputs, committed, calls, undecided, seconds, cpuSeconds };
  }
}
