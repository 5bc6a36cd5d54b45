import { LocalFailure, seconds } from '@lolraft/node-kit/local';
import { setTimeout as sleep } from 'node:timers/promises';

/** The timeout of `until`, long enough for a busy machine. */
const PATIENCE = 120_000;

/** Runs the steps of a demo, and prints each with its duration. */
export class Steps {
  #begun: number | undefined;

  /**
   * @param act Performs the step. Its result is printed with the step.
   * @throws {LocalFailure} that names the failed step.
   */
  async take(what: string, act: () => Promise<string | undefined>): Promise<void> {
    const begun = performance.now();
    this.#begun ??= begun;
    let note: string | undefined;
    try {
      note = await act();
    } catch (error) {
      throw new LocalFailure(`${what}: ${error instanceof Error ? error.message : String(error)}`, { cause: error });
    }
    const took = seconds(performance.now() - begun);
    const at = `${((begun - this.#begun) / 1000).toFixed(2)} s`.padStart(8);
    console.log(`${at}  ok  ${what}${note !== undefined ? ` (${note})` : ''}: ${took}`);
  }
}

/** @throws {LocalFailure} */
export function check(held: boolean, otherwise: string): void {
  if (!held) throw new LocalFailure(otherwise);
}

/**
 * Polls until the condition is true.
 * @param pause Milliseconds between polls.
 * @throws {LocalFailure} after two minutes.
 */
export async function until(holds: () => boolean | Promise<boolean>, what: string, pause = 50): Promise<void> {
  const end = performance.now() + PATIENCE;
  while (!(await holds())) {
    check(performance.now() < end, `after ${PATIENCE / 1000} s still not: ${what}`);
    await sleep(pause);
  }
}
