import { LocalFailure, seconds } from '@lolraft/cli/local/internal';
import { errorMessage } from '@lolraft/raft-core/internal';
import { setTimeout as sleep } from 'node:timers/promises';

/** The timeout of `until`, long enough for a busy machine. */
const WAIT_TIMEOUT_MS = 120_000;

/** Runs the steps of a demo, and prints each with its duration. */
export class Steps {
  #startedAt: number | undefined;

  /**
   * @param action Performs the step. Its result is printed with the step.
   * @throws {LocalFailure} that names the failed step.
   */
  async run(description: string, action: () => Promise<string | undefined>): Promise<void> {
    const startedAt = performance.now();
    this.#startedAt ??= startedAt;
    let note: string | undefined;
    try {
      note = await action();
    } catch (error) {
      throw new LocalFailure(`${description}: ${errorMessage(error)}`, {
        cause: error,
      });
    }
    const took = seconds(performance.now() - startedAt);
    const at = `${((startedAt - this.#startedAt) / 1000).toFixed(2)} s`.padStart(8);
    console.log(`${at}  ok  ${description}${note !== undefined ? ` (${note})` : ''}: ${took}`);
  }
}

/** @throws {LocalFailure} */
export function check(condition: boolean, message: string): void {
  if (!condition) throw new LocalFailure(message);
}

/**
 * Polls until the condition is true.
 * @param pause Milliseconds between polls.
 * @throws {LocalFailure} after two minutes.
 */
export async function until(
  condition: () => boolean | Promise<boolean>,
  description: string,
  pause = 50,
): Promise<void> {
  const end = performance.now() + WAIT_TIMEOUT_MS;
  while (!(await condition())) {
    check(performance.now() < end, `timed out after ${WAIT_TIMEOUT_MS / 1000} s waiting until ${description}`);
    await sleep(pause);
  }
}
