import { AppError, errorMessage } from '@lolraft/raft-core/client/internal';
import { FieldWatch, privateFields } from './fields.js';
import type { InitialState } from './initial-state.js';
import { scanInSteps, type Scan } from './scan.js';
import { TimeBudget } from './time-budget.js';
import type { StateApp } from './types.js';
import { pathText, valueAt } from './values.js';
import type { Warn } from './warnings.js';

/** States up to this size are compared before and after individual commands. */
const SMALL_BYTES = 100_000;
/** At this size, a snapshot blocks the event loop for about a tenth of a second. */
export const LARGE_BYTES = 8_000_000;
/** Milliseconds of a scan in one turn of the event loop. */
const SLICE_MS = 2;

export const STALE_REFERENCE_WARNING =
  'the app writes through a reference that it took from state before start(), so that data is not in state. ' +
  'No snapshot is taken, and the log keeps the data. Always go through this.state';

/**
 * Warns of mistakes that would make the replicas of a class app diverge or lose data. It changes no result, and takes
 * at most 2% of the time: under load it checks only some commands.
 */
export class StateGuard {
  readonly #app: StateApp;
  readonly #initial: InitialState;
  readonly #warn: Warn;
  readonly #fields: FieldWatch;
  readonly #commandBudget = new TimeBudget();
  readonly #scanBudget = new TimeBudget();
  #isSmall = false;
  /** The state after the last command, if that command was checked. */
  #lastJson: string | undefined;
  #index = 0;
  /** Whether commands were applied since the last scan began. */
  #isDirty = false;
  #scan: Generator<undefined, Scan, undefined> | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(app: StateApp, initial: InitialState, warn: Warn) {
    this.#app = app;
    this.#initial = initial;
    this.#warn = warn;
    this.#fields = new FieldWatch(app);
    const hidden = privateFields(app);
    if (hidden.length > 0)
      warn(
        'private',
        () =>
          `no snapshot holds the private fields of the app: ${hidden.join(', ')}. ` +
          'If apply changes them, nodes differ after a restart: keep all data in state',
      );
  }

  /** The state was replaced. A scan finds out how large it is. */
  installed(): void {
    this.#lastJson = undefined;
    this.#scan = undefined;
    this.#isSmall = false;
    this.changed();
  }

  /** Runs one command. */
  around<T>(index: number, apply: () => T): T {
    this.#index = index;
    const before = this.#isSmall && this.#commandBudget.wait() === 0 ? this.#checkUnchanged() : undefined;
    this.#lastJson = undefined;
    if (before === undefined) return apply();
    try {
      return apply();
    } catch (error) {
      if (error instanceof AppError && error.outcome === 'not_applied' && this.#json() !== before)
        this.#warn(
          'refusal',
          () =>
            `apply changed the state at index ${index} and then threw ${error.appCode}, whose outcome tells the ` +
            "caller that nothing was done. Check first and then change, or throw it with { outcome: 'unknown' }",
        );
      throw error;
    } finally {
      this.#lastJson = this.#json();
    }
  }

  /** Call it after each batch of commands. */
  changed(): void {
    this.#isDirty = true;
    if (this.#timer === undefined) this.#continueScan();
  }

  warnOfSize(bytes: number): void {
    this.#warn(
      'size',
      () =>
        `the state has about ${Math.round(bytes / 1e6)} MB. Each snapshot of it blocks this process, which can cost ` +
        'a leader its leadership, and nodes do not compare a state of this size. Use defineApp with a Table',
    );
  }

  #checkUnchanged(): string | undefined {
    const json = this.#json();
    if (this.#lastJson !== undefined && json !== this.#lastJson) {
      this.#warn(
        'outside',
        () => 'the state was changed outside of apply, by query or by other code. Only this node has that change',
      );
    }
    return json;
  }

  #json(): string | undefined {
    try {
      return this.#commandBudget.spend(() => JSON.stringify(this.#app.state));
    } catch {
      // A BigInt or a cycle, which the scan reports.
      return undefined;
    }
  }

  #continueScan(): void {
    this.#timer = undefined;
    try {
      if (this.#scanBudget.wait() === 0) this.#scanBudget.spend(() => this.#scanSlice());
    } catch (error) {
      // A getter in the state may throw. That must not stop the node.
      this.#scan = undefined;
      this.#warn('scan', () => `the state cannot be read, so snapshots will fail: ${errorMessage(error)}`);
    }
    if (this.#isDirty || this.#scan !== undefined)
      this.#timer = setTimeout(() => this.#continueScan(), this.#scanBudget.wait()).unref();
  }

  #scanSlice(): void {
    if (this.#scan === undefined) this.#isDirty = false;
    this.#scan ??= scanInSteps(this.#app.state);
    const end = performance.now() + SLICE_MS;
    let step = this.#scan.next();
    while (step.done !== true && performance.now() < end) step = this.#scan.next();
    if (step.done !== true) return;
    this.#scan = undefined;
    this.#reportValues(step.value);
    this.#reportFields();
  }

  #reportValues({ values, characters, shared, nonJson, unsupported }: Scan): void {
    const bytes = characters + 6 * values;
    this.#isSmall = bytes <= SMALL_BYTES;
    if (bytes > LARGE_BYTES) this.warnOfSize(bytes);
    const finding = unsupported ?? nonJson;
    if (finding !== undefined)
      this.#warn(
        finding === unsupported ? 'unsupported' : 'nonJson',
        () =>
          `by index ${this.#index}, ${pathText('state', finding.path)} is ${finding.kind}, which JSON does not hold. ` +
          (finding === unsupported
            ? 'No snapshot or backup can be taken, and the log grows, until a command removes it'
            : 'Snapshots keep it, but a read of it gives another value, and older builds cannot read these snapshots'),
      );
    // Commands ran during the scan, so an object that was only moved may have been seen twice.
    const { state } = this.#app;
    const pair = shared.find(([a, b]) => valueAt(state, a) !== undefined && valueAt(state, a) === valueAt(state, b));
    if (pair !== undefined)
      this.#warn(
        'shared',
        () =>
          `${pair.map((path) => pathText('state', path)).join(' and ')} are one object. Snapshots keep that, but ` +
          'older builds make two objects of it, and then differ. Store the object once, and its id elsewhere',
      );
  }

  #reportFields(): void {
    if (this.#initial.wasWrittenTo()) this.#warn('original', () => STALE_REFERENCE_WARNING);
    const changed = this.#fields.changed();
    if (changed.length > 0)
      this.#warn(
        'fields',
        () =>
          `these fields of the app have changed, and no snapshot holds them: ${changed.join(', ')}. ` +
          'If apply depends on them, nodes differ after a restart: keep all data in state',
      );
  }
}
