import { type Problem, problemLine } from '@lolraft/raft-client/internal';
import { type Log, type LogFields, notice } from '../log/log.js';

/** Milliseconds that a problem lasts before it is logged. Elections and quick restarts take less. */
const GRACE = 10_000;

interface Seen {
  readonly fields: LogFields;
  readonly since: number;
  isLogged: boolean;
}

/** Logs each lasting problem once, and its end. A text may change meanwhile, as with a size or an age. */
export class ProblemLog {
  readonly #log: Log;
  #seen = new Map<string, Seen>();

  constructor(log: Log) {
    this.#log = log;
  }

  /** @param now Monotonic milliseconds. */
  update(problems: readonly Problem[], now: number): void {
    const current = new Map<string, Seen>();
    for (const problem of problems) {
      const { kind, subject, check } = problem;
      // That node is not ready, but this is a normal part of a deploy.
      const severity = kind === 'migrating' ? 'warning' : problem.severity;
      // Without certificates, nodes may lack the right to read each other. Each still logs its own problems.
      if (kind === 'statusRefused') continue;
      const key = JSON.stringify([kind, severity, subject, check]);
      const seen = this.#seen.get(key) ?? { fields: { kind, severity, subject }, since: now, isLogged: false };
      current.set(key, seen);
      if (seen.isLogged || now - seen.since < GRACE) continue;
      seen.isLogged = true;
      this.#log.warn({ ...seen.fields, why: problemLine({ ...problem, severity }) }, 'problem');
    }
    for (const [key, { fields, isLogged }] of this.#seen)
      if (isLogged && !current.has(key)) notice(this.#log, fields, 'problem ended');
    this.#seen = current;
  }
}
