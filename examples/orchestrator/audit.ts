// An audit trail: a file with a line for each command. A line has its position, so one write stores both.
import { mkdir, open } from 'node:fs/promises';
import { dirname } from 'node:path';
import { type RaftAppClient, RaftError } from 'lolraft';
import type { Command, State } from './app.js';

export async function audit(cluster: RaftAppClient<Command, unknown, null, State>, path: string): Promise<never> {
  await mkdir(dirname(path), { recursive: true });
  await using file = await open(path, 'a+');
  const bytes = await file.readFile();
  // A crash can leave a part of a line. The feed yields that command again.
  await file.truncate(bytes.lastIndexOf('\n') + 1);
  const lastLine = bytes.toString().split('\n').at(-2);
  let after = lastLine === undefined ? undefined : (JSON.parse(lastLine) as { position: string }).position;

  async function append(line: { position: string }): Promise<void> {
    await file.appendFile(`${JSON.stringify(line)}\n`);
    await file.datasync();
    after = line.position;
  }

  for (;;) {
    try {
      for await (const item of cluster.follow({ after })) await append(item);
    } catch (error) {
      if (!(error instanceof RaftError && error.code === 'POSITION_GONE')) throw error;
      // The missed commands are compacted. A line with the complete state marks the gap.
      for await (const state of cluster.watch(null)) {
        await append(state);
        break;
      }
    }
  }
}
