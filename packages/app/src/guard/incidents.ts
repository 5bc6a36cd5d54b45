import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { entryName } from '@lolraft/raft-core/internal';
import { errorMessage } from '../errors.js';
import { describeCall } from './call-kinds.js';

/** A call that has exceeded its limit, blocked a node, or ended a process. */
export interface Incident {
  readonly cause: keyof typeof RULES;
  /** See `Subject`. */
  readonly what: string;
  readonly group?: string | undefined;
  /** The kind, the name, and a hash of the source text, so that a corrected function runs at once. */
  readonly code: string;
  /** A hash of the input. */
  readonly input: number;
  readonly index: number;
  /** The checksum of the entry at `index`, if the call has applied it. */
  readonly checksum?: number | undefined;
  /** The date of the incident, in milliseconds since 1970. */
  readonly date: number;
  /** The message of the call's error. */
  readonly message?: string | undefined;
  /** The notice of the other member, if the call has run there. */
  readonly notice?: Notice | undefined;
}

/** What a member sends about a call that blocks it. Its later notices with the same `id` replace the earlier ones. */
export interface Notice extends Pick<Incident, 'code' | 'input'> {
  /** The cause of the incident, or `running`, which is no incident. */
  readonly cause: 'running' | 'slow' | 'overrun' | 'passed';
  readonly node: string;
  readonly id: number;
  /** When the notice was sent, in milliseconds on the sender's monotonic clock. */
  readonly sentAt: number;
}

export interface Refusal extends Pick<Incident, 'message'> {
  /** False if only calls with other inputs are to blame. */
  readonly isOfInput: boolean;
  readonly seconds: number;
  /** Whether runs with this input have shown that it exceeds its limits. See `RULES`. */
  readonly hasExceeded: boolean;
}

/**
 * By cause: how many incidents within `duration` milliseconds refuse the same input, and how many all. A run that
 * loses its leadership or its process cannot store its failure, so `timer` such runs of a timer fail it at the next
 * leader. That is 2 where one incident may be the node's fault.
 */
const RULES = {
  /** The call has failed for its limit before it has blocked its node. */
  exceeded: { sameInput: 1, anyInput: Infinity, timer: 1, duration: 10_000 },
  /** The call has blocked a node. For this and the next two causes, see `runWatchdog`. */
  slow: { sameInput: 1, anyInput: Infinity, timer: 2, duration: 10_000 },
  overrun: { sameInput: 1, anyInput: Infinity, timer: 1, duration: 600_000 },
  passed: { sameInput: Infinity, anyInput: Infinity, timer: Infinity, duration: 0 },
  /** The call has ended the process. */
  stuck: { sameInput: 1, anyInput: 2, timer: 1, duration: 600_000 },
  /** The process has ended during the call, perhaps for another reason. */
  crashed: { sameInput: 2, anyInput: 3, timer: 2, duration: 600_000 },
} as const;
/** An incident also counts for this multiple of the time limit, so that it outlasts a call's way over all nodes. */
const LIMIT_FACTOR = 10;
/** The most incidents that are kept of each cause. */
const MAX_INCIDENTS = 100;
/** A function is a problem once `count` of its calls have blocked a node within `duration` milliseconds. */
const OFTEN = { count: 3, duration: 600_000 };

export const ADVICE = 'correct it, split its work, or see timeLimits in docs/bugs.md';

/** The watchdog's record of a long call, in the folder of the app. */
const RUNNING_CALL_FILE = 'running-call.json';

/**
 * The calls that one node refuses for a while, so that retries, watches and timers do not carry them from node to node.
 * The watchdog keeps the file only while a long call runs, so any restart for another reason forgets all.
 */
export class Incidents {
  /** The folder of the app. */
  readonly folder: string | undefined;
  readonly file: string | undefined;
  /** The incidents of earlier processes. Undefined before `load`. */
  earlier: readonly Incident[] | undefined;
  #all: readonly Incident[] = [];
  readonly #log: ((line: string) => void) | undefined;

  /** @param log the log of the node, and not of one group. */
  constructor(folder: string | undefined, log?: (line: string) => void) {
    this.#log = log;
    this.folder = typeof folder === 'string' && folder !== '' ? path.resolve(folder) : undefined;
    this.file = this.folder && path.join(this.folder, RUNNING_CALL_FILE);
  }

  /** The incidents in the file. The last one is the call during which the process has ended. */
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
    // Many harmless incidents must not displace one that has ended a process.
    const displaced = this.#all.filter(({ cause }) => cause === incident.cause).at(-MAX_INCIDENTS);
    this.#all = [...this.#all.filter((each) => each !== displaced), incident];
  }

  /** Records the notice of another member. Notices may overtake each other, so an older one is ignored. */
  receive(notice: Notice): void {
    const { node, id, code, input, cause, sentAt } = notice;
    if (cause === 'running') return;
    const earlier = this.#all.find((each) => each.notice?.node === node && each.notice.id === id);
    if (earlier?.notice !== undefined && earlier.notice.sentAt > sentAt) return;
    const { kind, name } = parseCode(code);
    const what = describeCall(kind, name);
    const message = `${what} has blocked ${node}`;
    this.#all = this.#all.filter((each) => each !== earlier);
    this.add({ cause, what, code, input, index: 0, date: Date.now(), message: `${message}: ${ADVICE}`, notice });
    if (earlier === undefined) this.#log?.(`${message}, so this node refuses its input for a while: see docs/bugs.md`);
  }

  /** The functions whose calls have lately blocked this node or other members often, such as "query report". */
  oftenBlocking(): string[] {
    const names = this.#all
      .filter(({ cause, date }) => cause !== 'exceeded' && cause !== 'crashed' && Date.now() - date < OFTEN.duration)
      .map(({ code }) => Object.values(parseCode(code)).join(' '));
    return [...new Set(names)].filter((name) => names.filter((each) => each === name).length >= OFTEN.count);
  }

  /** Why a call is refused, if it is. @param limit its time limit in milliseconds. */
  refusal(code: string, input: number, limit: number): Refusal | undefined {
    if (!this.#all.some((each) => each.code === code)) return undefined;
    const extension = limit === Infinity ? 0 : LIMIT_FACTOR * limit;
    const timeLeft = ({ cause, date }: Incident): number =>
      RULES[cause].duration + extension - Math.abs(Date.now() - date);
    // Another member may run a build with other limits.
    const current = this.#all.filter(
      (each) => each.code === code && timeLeft(each) > 0 && (each.notice === undefined || limit !== Infinity),
    );
    this.#all = this.#all.filter((each) => Date.now() - each.date < OFTEN.duration + extension || each.code !== code);
    for (const [cause, { sameInput, anyInput }] of Object.entries(RULES)) {
      const all = current.filter((each) => each.cause === cause);
      const same = all.filter((each) => each.input === input).at(-sameInput);
      const oldest = same ?? all.at(-anyInput);
      if (oldest === undefined) continue;
      const own = this.#all.filter((each) => each.code === code && each.input === input);
      const hasExceeded = own.some(
        (one) => own.filter((each) => each.cause === one.cause).length >= RULES[one.cause].timer,
      );
      const seconds = Math.ceil(timeLeft(oldest) / 1_000);
      return { message: oldest.message, isOfInput: same !== undefined, seconds, hasExceeded };
    }
    return undefined;
  }
}

/** See `Incident.code`. */
export function parseCode(code: string): { readonly kind: string; readonly name: string } {
  const [kind = '', ...words] = code.split(' ');
  return { kind, name: words.slice(0, -1).join(' ') };
}

export function describeEnd({ what, index, checksum }: Incident): string {
  return `the previous process has ended during ${what}${index === 0 ? '' : ` at ${entryName(index, checksum)}`}`;
}
