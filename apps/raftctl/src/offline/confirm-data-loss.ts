import type { Call } from '../command.js';

const CONFIRMATION = 'lose data';

/** Warns, and prompts unless `--yes-i-know` is set. @throws {InvalidArgumentError} if it cannot prompt. */
export async function confirmDataLoss(
  call: Call<{ readonly yesIKnow?: true }>,
  warning: readonly string[],
): Promise<boolean> {
  for (const line of warning) call.terminal.note(line);
  return (
    call.options.yesIKnow === true || call.confirm(`type "${CONFIRMATION}" to go on: `, '--yes-i-know', CONFIRMATION)
  );
}
