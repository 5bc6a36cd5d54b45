import {
  AppError,
  AppFailedError,
  type AppliedCommand,
  type SnapshotSource,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import { type Difference, isSameResult, resultOf, show, stateDifference } from './difference.js';
import { AppTestError } from './errors.js';
import { describeStep, type Instance } from './instance.js';
import type { StateCopy } from './deploys/state-copy.js';

/** The entries of a test cluster since its last deploy on a log of calls, with their responses. */
export class History {
  #base: StoredSnapshot | undefined;
  #entries: { readonly command: AppliedCommand; readonly response: Uint8Array }[] = [];
  #lastIndex = 0;

  get lastIndex(): number {
    return this.#lastIndex;
  }

  /** For a log of changes: the states at those of these indexes that it has, in order. `copy` computes them. */
  async statesAt(indexes: Iterable<number>, copy: StateCopy): Promise<[number, SnapshotSource][]> {
    const states: [number, SnapshotSource][] = [];
    await copy.load(this.#base);
    let applied = this.#base?.index ?? 0;
    for (const index of [...indexes].sort((a, b) => a - b)) {
      if (index < applied) continue;
      for (const { command } of this.#entries)
        if (command.index > applied && command.index <= index) await copy.apply(command);
      applied = index;
      states.push([index, copy.machine.snapshot()]);
    }
    return states;
  }

  record(command: AppliedCommand, response: Uint8Array): void {
    if (command.index <= this.#lastIndex) return;
    this.#lastIndex = command.index;
    this.#entries.push({ command: { ...command, payload: Buffer.from(command.payload) }, response });
  }

  /** Begins anew with the state of `instance`, because later code may lack the versions before it. */
  async restartAt(instance: Instance): Promise<void> {
    this.#entries = [];
    const state = stateOf(instance);
    this.#base = {
      index: this.#lastIndex,
      term: 0,
      time: 0,
      async *read() {
        yield await state;
      },
    };
    await state;
  }

  /**
   * Runs the entries on new code. In a rolling deploy, that code runs the old version until all nodes have it.
   * @throws {AppTestError}
   */
  async check(old: Instance, next: Instance): Promise<void> {
    const entries = [...this.#entries];
    const expected = await stateOf(old);
    try {
      await next.app.install(this.#base);
      for (const { command, response: recorded } of entries) {
        const { step, response } = next.apply(command);
        if (isSameResult(recorded, response)) continue;
        const values = [show(resultOf(recorded)), show(resultOf(response))] as const;
        throw differs({ path: `after ${describeStep(step)}, its result`, values });
      }
      const difference = await stateDifference(expected, await stateOf(next));
      if (difference !== undefined) throw differs(difference);
      next.checkTasks(old.replica?.machine.latest.app);
    } catch (error) {
      // Such code stops the first node that restarts, which says more.
      const cause = error instanceof AppFailedError ? error.cause : error;
      if (!(cause instanceof AppError && cause.appCode === 'WRONG_CODE')) throw error;
    } finally {
      await next.replica?.machine.engine?.close();
    }
  }
}

async function stateOf(instance: Instance): Promise<Buffer> {
  return (await instance.stateBytes()) ?? Buffer.alloc(0);
}

function differs({ path, values }: Difference): AppTestError {
  return new AppTestError(
    'NODES_DIFFER',
    `the new code runs the version in force differently: ${path} was ${values[0]}, and is now ${values[1]}. ` +
      'Changed behaviour needs a new version, and previous needs unchanged copies of the constants, functions and ' +
      'Drizzle tables that it uses',
  );
}
