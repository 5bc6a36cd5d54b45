import { checkLinearizability, drawText, mapModel, violationWindow } from '@lolraft/raft-testkit';
import { LastValues } from './last-values.js';
import type { MapOperation } from './map-operation.js';

/** A history that failed the linearizability check, with its calls. */
export class HistoryViolation extends Error {
  readonly operations: readonly MapOperation[];

  constructor(message: string, operations: readonly MapOperation[]) {
    super(message);
    this.name = 'HistoryViolation';
    this.operations = operations;
  }
}

/** Maximum checker steps per key. A key is used for seconds, so it has a few thousand calls at most. */
const BOUND = 20_000_000;

interface Epoch {
  readonly operations: MapOperation[];
  /** Calls that have not returned. */
  open: number;
}

/**
 * The recorded calls, grouped into epochs. Each epoch uses its own keys, so it can be checked and discarded once its
 * last call has returned. That keeps memory small in runs of hours.
 */
export class Epochs {
  readonly #epochs = new Map<number, Epoch>();
  /** The possible final values of the keys of checked epochs. */
  readonly last = new LastValues();
  #current = 0;
  #checked = 0;

  /** Calls that were checked. */
  get checked(): number {
    return this.#checked;
  }

  get current(): number {
    return this.#current;
  }

  /** Starts the next epoch, with new keys. */
  next(): void {
    this.#current++;
  }

  begin(epoch: number): void {
    let found = this.#epochs.get(epoch);
    if (found === undefined) this.#epochs.set(epoch, (found = { operations: [], open: 0 }));
    found.open++;
  }

  /** @param operation Undefined if the call is known to have had no effect. */
  end(epoch: number, operation: MapOperation | undefined): void {
    const found = this.#epochs.get(epoch);
    if (found === undefined) throw new Error(`epoch ${String(epoch)} is over`);
    found.open--;
    if (operation !== undefined) found.operations.push(operation);
  }

  /**
   * Checks and discards all finished epochs.
   * @throws {HistoryViolation}
   */
  check(): void {
    for (const [number, { operations, open }] of this.#epochs) {
      if (number === this.#current || open > 0) continue;
      checkHistory(operations);
      this.last.learn(operations);
      this.#checked += operations.length;
      this.#epochs.delete(number);
    }
  }
}

/** @throws {HistoryViolation} if the history is not linearizable, or the search exceeds its bound. */
export function checkHistory(operations: readonly MapOperation[]): void {
  const model = mapModel();
  const result = checkLinearizability(model, operations, BOUND);
  if (result.type === 'linearizable') return;
  const window = result.type === 'violation' ? violationWindow(model, operations, BOUND) : undefined;
  const drawing = window === undefined ? '' : `\n\n${drawText(window, { width: 120 })}`;
  throw new HistoryViolation(
    `${result.type} at ${String(result.key)}: no order of the calls was found that explains their results${drawing}`,
    operations,
  );
}
