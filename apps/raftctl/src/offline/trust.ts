import { EXIT } from '@lolraft/cli';
import { existingFormat } from '@lolraft/data-directory';
import { trustStore } from '@lolraft/raft-core/internal';
import type { Call } from '../command.js';

/** Makes a stopped data directory the one that its cluster accepts. */
export async function trust(call: Call<{ readonly yes?: true }>, directory: string): Promise<number> {
  const format = await existingFormat(directory);
  // Inspect first: `open` would create a missing store. This fails if there is none, or if the node runs.
  await (await format.inspect(directory)).close();
  const question = `writes that only another copy of ${directory} has acknowledged can be lost. Trust it? [y/N] `;
  if (call.options.yes !== true && !(await call.confirm(question, '--yes'))) {
    call.terminal.note('raftctl: nothing was changed');
    return EXIT.failed;
  }
  const storage = await format.open(directory);
  let wasRefused: boolean;
  try {
    wasRefused = await trustStore(storage, Math.random);
  } finally {
    await storage.close();
  }
  call.show(
    () =>
      `${directory} is trusted: start the node. Every other copy of it is refused from then on, ` +
      'and so is this one under an older release.',
    () => ({ directory, wasRefused }),
  );
  return EXIT.ok;
}
