import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { errorMessage } from '../errors.js';

/** A call that has exceeded a limit of a log of changes. */
export interface Finding {
  /** The exceeded limit: the `size` of a command's changes in bytes, or one of `TimeLimits` in milliseconds. */
  readonly limit: 'command' | 'query' | 'worker' | 'size';
  readonly name: string;
  /** The `sourceHash` of the function. */
  readonly source: string;
  readonly value: number;
}

/** The file of findings, in the folder of the app. Each line is a `Finding`. A crash may cut the last one. */
const FILE = 'exceeded-limits.jsonl';

function keyOf({ limit, name, source }: Finding): string {
  return JSON.stringify([limit, name, source]);
}

/** The highest value that each function has reached beyond a limit on one node, also before a restart. */
export class Findings {
  readonly #file: string | undefined;
  readonly #log: (line: string) => void;
  #highest: Map<string, Finding> | undefined;

  /** @param folder without one, a restart forgets all. */
  constructor(folder: string | undefined, log: (line: string) => void) {
    this.#file = folder && path.join(folder, FILE);
    this.#log = log;
  }

  list(): Finding[] {
    return [...this.#load().values()];
  }

  add(finding: Finding): void {
    const highest = this.#load();
    if (finding.value <= (highest.get(keyOf(finding))?.value ?? 0)) return;
    highest.set(keyOf(finding), finding);
    if (this.#file === undefined) return;
    try {
      mkdirSync(path.dirname(this.#file), { recursive: true, mode: 0o700 });
      appendFileSync(this.#file, `\n${JSON.stringify(finding)}`, { mode: 0o600, flush: true });
    } catch (error) {
      this.#log(`a restart will forget that ${finding.name} exceeds a limit: ${errorMessage(error)}`);
    }
  }

  #load(): Map<string, Finding> {
    // A later line for the same function has a higher value.
    return (this.#highest ??= new Map(this.#read().map((finding) => [keyOf(finding), finding])));
  }

  #read(): Finding[] {
    const file = this.#file;
    if (file === undefined || !existsSync(file)) return [];
    const findings: Finding[] = [];
    const attempt = (read: () => void): void => {
      try {
        read();
      } catch (error) {
        this.#log(`a part of ${file} is ignored: ${errorMessage(error)}`);
      }
    };
    attempt(() => {
      for (const line of readFileSync(file, 'utf8').split('\n'))
        if (line !== '') attempt(() => findings.push({ ...(JSON.parse(line) as Finding) }));
    });
    return findings;
  }
}
