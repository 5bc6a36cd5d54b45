import { writeSync } from 'node:fs';
import process from 'node:process';
import { createInterface } from 'node:readline';
import type { Section } from './support/sections.js';
import { Worker, type WorkerSettings } from './support/worker.js';

export type WorkerEvent =
  | { readonly type: 'section'; readonly section: Section }
  /** The worker stays in a critical section until it loses the lock. */
  | { readonly type: 'staying'; readonly lock: string }
  | { readonly type: 'done' };

const emit = (event: WorkerEvent): void => void writeSync(1, `${JSON.stringify(event)}\n`);
const settings = JSON.parse(process.argv[2] ?? '{}') as WorkerSettings;
await using worker = new Worker(settings, (section) => emit({ type: 'section', section }));

// `stay`: hold the next lock until it is lost. `end`: finish the current section, hold each lock once more, and exit.
let command = '';
const input = createInterface({ input: process.stdin }).on('line', (line) => (command = line));
const [first = ''] = settings.names;
while (command !== 'end') {
  let checks = 0;
  let stays = false;
  await worker.once(first, () => {
    if (command === 'stay') {
      command = '';
      stays = true;
      emit({ type: 'staying', lock: first });
    }
    return !stays && ++checks > 5;
  });
}
await worker.onceEach();
emit({ type: 'done' });
input.close();
process.stdin.destroy();
