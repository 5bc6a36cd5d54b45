// How the work of a leader runs. The rules:
//
// 1. All work of a term gets the same token, and a signal that fires when the term ends on this node.
// 2. Work that fails is reported, and called again after a pause. Work that returns is done for that term.
// 3. Nothing is called again after the end of its term, and no error of it reaches the process.
import { onAbort } from '../../internal/abort.js';
import { backoff } from '../../internal/backoff.js';
import { detached } from '../../internal/detached.js';
import { type ErrorCode, InvalidArgumentError, RaftError } from '../../model/errors.js';
import type { Clock } from '../../ports/clock.js';
import { waitFor } from '../wait-for.js';

/** What the work of `lead` gets. */
export interface Lead {
  /** A fencing token: higher for each later leader, also after a restore or recovery. It has up to 53 bits. */
  readonly token: number;
  /** Fires when this node stops leading. Another node may already lead by then, so pass `token` to other systems. */
  readonly signal: AbortSignal;
}

type Work = (lead: Lead) => unknown;

/** One term in which this node leads. */
export interface LedTerm extends Lead {
  readonly clock: Clock;
  /** Gets each failure, with the name of the work's function. */
  readonly report: (name: string, error: unknown) => void;
}

const BACKOFF = { min: 1_000, max: 300_000 };
const LOSSES: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['NOT_LEADER', 'LEADERSHIP_LOST', 'ABORTED', 'CLOSED']);

/** Whether a call fails with this error because its node no longer leads, or because `signal` has fired. */
export function isLossOfLeadership(error: unknown, { aborted, reason }: AbortSignal): boolean {
  if (error instanceof RaftError && LOSSES.has(error.code)) return true;
  return aborted && (error === reason || (error instanceof Error && error.cause === reason));
}

/**
 * Calls `attempt` at once, and again until it succeeds or the term ends. Never rejects.
 * @returns the error of an attempt that has outlasted the term. That is not reported.
 */
export async function retryInTerm(
  { clock, signal, report }: LedTerm,
  name: string,
  attempt: (failures: number) => unknown,
): Promise<{ readonly error: unknown } | undefined> {
  const hasEnded = (): boolean => signal.aborted;
  for (let failures = 0; failures === 0 || !hasEnded(); failures++) {
    try {
      await attempt(failures);
      break;
    } catch (error) {
      // A group fails its calls at once, and fires the signal in its next turn.
      if (!hasEnded() && isLossOfLeadership(error, signal)) await new Promise<void>((next) => clock.defer(next));
      if (hasEnded()) return { error };
      report(name, error);
    }
    await waitFor(clock, backoff(BACKOFF, failures + 1), signal);
  }
  return undefined;
}

/** @throws {InvalidArgumentError} */
export function checkLeadWork(work: unknown): void {
  if (typeof work !== 'function') throw new InvalidArgumentError('the work of lead must be a function');
}

/** The functions that a program has passed to `lead`. The nodes of a test cluster may share them. */
export class Leads {
  readonly #work: Work[] = [];
  readonly #terms = new Set<LedTerm>();

  get all(): readonly Work[] {
    return this.#work;
  }

  /** @throws {InvalidArgumentError} */
  add(work: Work): void {
    checkLeadWork(work);
    this.#work.push(work);
    for (const term of this.#terms) start(term, work);
  }

  /** Runs all work in this term, also that which is added later. */
  run(term: LedTerm): void {
    this.#terms.add(term);
    onAbort(term.signal, () => this.#terms.delete(term));
    for (const work of this.#work) start(term, work);
  }
}

/** The work begins after its caller has returned, and outside of the caller's async context. */
function start(term: LedTerm, work: Work): void {
  const { token, signal } = term;
  // Work that forwards the signal throws when the term ends, which is not a failure.
  const run = (): void => {
    if (!signal.aborted) void retryInTerm(term, work.name, () => work({ token, signal }));
  };
  detached(() => queueMicrotask(run));
}
