import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { errorMessage } from '../errors.js';

/** A call that has not ended by itself. */
export interface Incident {
  /** `stuck`: it has ended the process. `crashed`: the process has ended meanwhile, perhaps for another reason. */
  readonly cause: 'interrupted' | 'stuck' | 'crashed';
  /** See `Subject`. */
  readonly what: string;
  readonly group?: string | undefined;
  /** The kind, the name, and a hash of the source text, so that a corrected function runs at once. */
  readonly code: string;
  /** A hash of the input. */
  readonly input: number;
  readonly index: number;
  /** Milliseconds since 1970. */
  readonly date: number;
  /** That of the call's error. */
  readonly message?: string | undefined;
}

interface Refusal extends Pick<Incident, 'message'> {
  /** False if only calls with other inputs are to blame. */
  readonly isOfInput: boolean;
  readonly seconds: number;
}

/** By cause: how many incidents within `duration` milliseconds refuse the same input, and how many refuse all. */
const RULES = {
  interrupted: { sameInput: 1, anyInput: Infinity, duration: 10_000 },
  stuck: { sameInput: 1, anyInput: 2, duration: 600_000 },
  crashed: { sameInput: 2, anyInput: 3, duration: 600_000 },
} as const;
/** An incident also counts for this multiple of the time limit, so that it outlasts a call's way over all nodes. */
const LIMIT_FACTOR = 10;
const MAX_INCIDENTS = 100;

/** In the folder of the app. */
const RUNNING_CALL_FILE = 'running-call.json';

/**
 * The calls that one node refuses for a while. Retries, watches and timers end at that error, so they cannot carry a
 * call from node to node for ever. The watchdog keeps the file only while a long call runs, so any restart for another
 * reason forgets all.
 */
export class Incidents {
  readonly file: string | undefined;
  /** Those of earlier processes. Undefined before `load`. */
  earlier: readonly Incident[] | undefined;
  #all: readonly Incident[] = [];
  readonly #log: ((line: string) => void) | undefined;

  /** @param log that of the node, and not of one group. */
  constructor(folder: string | undefined, log?: (line: string) => void) {
    this.#log = log;
    this.file = typeof folder === 'string' && folder !== '' ? path.resolve(folder, RUNNING_CALL_FILE) : undefined;
  }

  /** What the file has. The last one is the call during which the process has ended. */
  read(): Incident[] {
    if (this.file === undefined || !existsSync(this.file)) return [];
    try {
      const stored = JSON.parse(readFileSync(this.file, 'utf8')) as Incident[];
      return stored.filter(({ cause, code }) => Object.hasOwn(RULES, cause) && typeof code === 'string');
    } catch (error) {
      this.#log?.(`${this.file} is ignored: ${errorMessage(error)}`);
      return [];
    }
  }

  deleteFile(): void {
    try {
      if (this.file !== undefined) rmSync(this.file, { force: true });
    } catch (error) {
      this.#log?.(`${String(this.file)} cannot be deleted: ${errorMessage(error)}`);
    }
  }

  /** The first call logs and returns the call during which the previous process has ended, if any. */
  load(): Incident | undefined {
    if (this.earlier !== undefined) return undefined;
    const stored = this.read().slice(-MAX_INCIDENTS);
    const last = stored.pop();
    this.deleteFile();
    // The restart may have taken longer than the incident counts.
    this.earlier = last === undefined ? [] : [...stored, { ...last, date: Date.now() }];
    for (const incident of this.earlier) this.add(incident);
    if (last !== undefined) this.#log?.(`${describeEnd(last)}. If that recurs, see docs/bugs.md`);
    return last;
  }

  add(incident: Incident): void {
    this.#all = [...this.#all, incident].slice(-MAX_INCIDENTS);
  }

  /** Why a call is refused, if it is. @param limit its time limit in milliseconds. */
  refusal(code: string, input: number, limit: number): Refusal | undefined {
    if (!this.#all.some((each) => each.code === code)) return undefined;
    const extension = limit === Infinity ? 0 : LIMIT_FACTOR * limit;
    const timeLeft = ({ cause, date }: Incident): number =>
      RULES[cause].duration + extension - Math.abs(Date.now() - date);
    this.#all = this.#all.filter((each) => each.code !== code || timeLeft(each) > 0);
    for (const [cause, { sameInput, anyInput }] of Object.entries(RULES)) {
      const all = this.#all.filter((each) => each.code === code && each.cause === cause);
      const same = all.filter((each) => each.input === input).at(-sameInput);
      const oldest = same ?? all.at(-anyInput);
      if (oldest === undefined) continue;
      return { message: oldest.message, isOfInput: same !== undefined, seconds: Math.ceil(timeLeft(oldest) / 1_000) };
    }
    return undefined;
  }
}

export function describeEnd({ what, index }: Incident): string {
  return `the previous process has ended during ${what}${index === 0 ? '' : ` at index ${index}`}`;
}
