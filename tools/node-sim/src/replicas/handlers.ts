import { type Background, type DeclaredApp, type EffectRun, type PermanentError, RetryAfterError } from '@lolraft/app';
import { waitFor } from '@lolraft/raft-core/internal';
import type { SimRandom } from '@lolraft/raft-testkit';
import { type Input, bookingOf, type Change, ORDERED } from './app.js';
import type { Clocks, ClocksDeps } from './clocks.js';
import type { Node } from './cluster.js';

const OPTIONS = { attempts: Infinity, drainTimeout: 600 };
/** How long a handler runs, in milliseconds. Only the last is longer than the drain of a stop or a transfer. */
const DURATIONS = [1, 1, 20, 20, 100, 100, 300, 1_000];

interface HandlersDeps extends ClocksDeps {
  readonly clocks: Clocks;
  readonly random: SimRandom;
  readonly fault: string;
  readonly hasKept: boolean;
  readonly isBusy: boolean;
}

/** What one cluster has done. A restored one repeats effects. */
class History {
  /** The highest term in which an ordered effect has started, and the last sequence in that term. */
  term = 0;
  sequence = 0;
  /** The attempts that succeed within the drain. */
  readonly attempts: { readonly node: Node; readonly term: number; readonly key: string }[] = [];
  /** By booking: the key of its mail. */
  readonly keys = new Map<number, string>();
  /** By key: why an effect must not start again. */
  readonly ended = new Map<string, string>();
  /** By key and attempt: the time for which a handler has asked. */
  readonly retryAt = new Map<string, number>();
}

/** The handlers of the effects and of the cron job, and the checks of when they start. */
export class Handlers {
  /** By booking: the keys of its mail, across restores. */
  readonly keys = new Map<number, Set<string>>();
  /** By booking: the inputs with which its timer has emitted the mail. A migration after a restore changes that. */
  readonly #inputs = new Map<number, Set<string>>();
  readonly stopping = new WeakSet<Node>();
  /** The error that the next ordered effect throws. */
  nextError: PermanentError | RetryAfterError | undefined;
  /** Whether an operator has ended the waits for retries. */
  hasRetried = false;
  /** The scheduled date of the last cron run. */
  cronDate = 0;
  history = new History();
  readonly #deps: HandlersDeps;
  /** The ordered effects, by name and booking. */
  readonly #succeeded = new Set<string>();
  readonly #dropped = new Set<string>();
  readonly #sequences = new Map<string, number>();
  /** The last booking and the highest sequence before the last restore. */
  #lost = { booking: Infinity, sequence: 0 };

  constructor(deps: HandlersDeps) {
    this.#deps = deps;
  }

  /** Whether all replicas have had the same tasks. A failed command emits none, and `keep` may bring some back. */
  get #hasOneHistory(): boolean {
    return this.#deps.fault !== 'fails' && !this.#deps.hasKept;
  }

  register(workers: Background<DeclaredApp>, node: Node): void {
    workers.handle('mail', (input, attempt) => this.#mail(node, bookingOf(input), attempt), OPTIONS);
    for (const name of ORDERED)
      workers.handle(name, (input, attempt) => this.#ordered(node, name, input as Change, attempt), OPTIONS);
    if (!this.#deps.isBusy) return;
    // Without the window, each jump by hours would cause thousands of runs.
    const options = { ...OPTIONS, catchUpWindow: 4_000 };
    workers.cron('report', '*/3 * * * * *', (run) => this.#report(node, Number(run.scheduledAt), run.signal), options);
  }

  /** `node` has led `term`, and has handed over in a healthy cluster. */
  handedOver(node: Node, term: number): void {
    for (const each of this.history.attempts)
      if (each.node === node && each.term === term) this.history.ended.set(each.key, `the handover of ${node.id}`);
  }

  /** Records that an effect may be dropped. Must be called before the request, whose response may be lost. */
  mayDrop(name: string, input: unknown): void {
    this.#dropped.add(`${name} ${bookingOf(input)}`);
  }

  emitted(input: Input): void {
    const booking = bookingOf(input);
    this.#inputs.set(booking, new Set(this.#inputs.get(booking)).add(JSON.stringify(input)));
  }

  restored(lastBooking: number): void {
    this.#lost = { booking: lastBooking, sequence: Math.max(0, ...this.#sequences.values()) };
    this.history = new History();
  }

  /** Whether each ordered effect of a booking has succeeded or was dropped. */
  hasDelivered(booking: number): boolean {
    return !this.#hasOneHistory || ORDERED.every((name) => this.#hasEnded(`${name} ${booking}`));
  }

  #hasEnded(effect: string): boolean {
    return this.#succeeded.has(effect) || this.#dropped.has(effect);
  }

  #checkStart(node: Node, what: string): void {
    if (this.stopping.has(node)) this.#deps.fail(`start during a stop: ${node.id} runs ${what}`);
  }

  async #report(node: Node, date: number, signal: AbortSignal): Promise<void> {
    this.#checkStart(node, 'the cron job');
    this.#deps.clocks.checkDue('the cron job', date);
    this.cronDate = date;
    await waitFor(this.#deps.clock, 50, signal);
  }

  #mail(node: Node, booking: number, attempt: EffectRun): Promise<void> {
    const keys = new Set(this.keys.get(booking)).add(attempt.key);
    const hasChanged = (this.history.keys.get(booking) ?? attempt.key) !== attempt.key;
    if (hasChanged || keys.size > (this.#inputs.get(booking)?.size ?? 1))
      this.#deps.fail(`two keys: booking ${booking}`);
    this.keys.set(booking, keys);
    this.history.keys.set(booking, attempt.key);
    const isLost = this.#deps.random.int(8) === 0;
    return this.#work(node, `mail ${booking}`, attempt, isLost ? new Error('the response is lost') : undefined);
  }

  async #ordered(node: Node, name: string, change: Change, attempt: EffectRun): Promise<void> {
    const effect = `${name} ${bookingOf(change)}`;
    const { term } = node.group.consensusState;
    // A deposed leader may start an effect late. The receiver recognizes that by the sequence.
    if (this.#hasOneHistory && term >= this.history.term) {
      this.#checkOrder(name, change, attempt.sequence);
      this.#succeeded.delete(effect);
      Object.assign(this.history, { term, sequence: attempt.sequence });
    }
    this.#sequences.set(effect, attempt.sequence);
    const error = this.nextError ?? (this.#deps.random.int(32) === 0 ? new Error('the index is down') : undefined);
    this.nextError = undefined;
    await this.#work(node, effect, attempt, error);
    this.#succeeded.add(effect);
  }

  #checkOrder(name: string, change: Change, sequence: number): void {
    const deps = this.#deps;
    const booking = bookingOf(change);
    const effect = `${name} ${booking}`;
    const emitted = [...change.earlier, booking].flatMap((id) => ORDERED.map((each) => `${each} ${id}`));
    for (const earlier of emitted.slice(0, emitted.indexOf(effect))) {
      if (!this.#hasEnded(earlier)) deps.fail(`out of order: ${effect} starts before ${earlier} has ended`);
      if (sequence <= (this.#sequences.get(earlier) ?? 0)) deps.fail(`low sequence: ${effect} after ${earlier}`);
    }
    if (sequence < this.history.sequence) deps.fail(`out of order: ${effect} starts after a later effect`);
    if (sequence !== (this.#sequences.get(effect) ?? sequence)) deps.fail(`two sequences: ${effect}`);
    // The sequence comes from the date, so it depends on right dates in both clusters.
    if (booking > this.#lost.booking && sequence <= this.#lost.sequence && !deps.clocks.hasMisdated)
      deps.fail(`low sequence: ${effect} after a restore`);
  }

  async #work(node: Node, effect: string, { key, attempt, signal }: EffectRun, error?: Error): Promise<void> {
    const deps = this.#deps;
    const { clock, clocks } = deps;
    const { attempts, ended, retryAt } = this.history;
    const duration = deps.random.pick(DURATIONS);
    deps.log(`${node.id} runs ${effect} for ${duration} ms${error ? `: ${error.message}` : ''}`);
    this.#checkStart(node, effect);
    if (this.#hasOneHistory && ended.has(key)) deps.fail(`repeated effect: ${effect} after ${ended.get(key)}`);
    // Two right clocks differ by up to a second.
    const isEarly = clock.now() + 1_000 < (retryAt.get(`${key} ${attempt}`) ?? 0);
    if (isEarly && !this.hasRetried && clocks.areRightFor(clock.now())) deps.fail(`too early: the retry of ${effect}`);
    if (error === undefined && duration < OPTIONS.drainTimeout)
      attempts.push({ node, term: node.group.consensusState.term, key });
    retryAt.delete(`${key} ${attempt + 1}`);
    await waitFor(clock, duration, signal);
    signal.throwIfAborted();
    if (error instanceof RetryAfterError) retryAt.set(`${key} ${attempt + 1}`, clock.now() + error.delay);
    if (error !== undefined) throw error;
  }
}
