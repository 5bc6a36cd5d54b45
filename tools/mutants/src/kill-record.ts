import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Kill } from './suites.js';

/** The results of earlier runs for one mutant. */
export interface Recorded {
  /** The kill by each suite, or null if the mutant survived that suite. */
  readonly kills: Readonly<Record<string, Kill | null>>;
  /** Milliseconds that the tests took to kill it. */
  readonly milliseconds: number | undefined;
}

/** The last kill of each mutant, stored in the repository. It selects the test to run first. */
export class KillRecord {
  readonly #file: string;
  readonly #mutants: Map<string, Recorded>;

  constructor(file: string) {
    this.#file = file;
    const stored = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Record<string, Recorded>) : {};
    this.#mutants = new Map(Object.entries(stored));
  }

  get(mutant: string): Recorded | undefined {
    return this.#mutants.get(mutant);
  }

  /** This run's results replace the earlier results of the same suites. */
  merge(mutant: string, found: Recorded): void {
    const before = this.#mutants.get(mutant);
    this.#mutants.set(mutant, {
      kills: { ...before?.kills, ...found.kills },
      milliseconds: found.milliseconds ?? before?.milliseconds,
    });
  }

  /** Writes the record, without mutants that no longer exist. */
  write(known: readonly { readonly name: string }[]): void {
    const sorted = known.map(({ name }) => name).sort();
    const entries = sorted.flatMap((name) => {
      const recorded = this.#mutants.get(name);
      return recorded === undefined ? [] : [`${JSON.stringify(name)}:${JSON.stringify(recorded)}`];
    });
    writeFileSync(this.#file, `{\n${entries.join(',\n')}\n}\n`);
  }
}

/** One line that says which test or seed killed a mutant. */
export function describeKill(kill: Kill): string {
  if (kill.by === 'seeds') {
    const { first, failed, of, broke } = kill;
    if (broke) return `seed ${String(first)} crashes it`;
    return of === first ? `seed ${String(first)}` : `${String(failed)} of ${String(of)} seeds`;
  }
  const { project, file, title, how } = kill;
  return `${project.replace(/^packages\//, '')} ${file}: ${title}${how === 'fails' ? '' : ` (${how})`}`;
}
