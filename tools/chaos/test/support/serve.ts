import { parseArgs } from 'node:util';
import type { RaftNode } from '@lolraft/raft-core';
import type { NodeOptions } from 'lolraft';

/** The options of `start`, from the arguments of `kvs serve`. */
export function nodeOptions(): Omit<NodeOptions, 'cluster'> {
  const text = { type: 'string', default: '' } as const;
  const { values } = parseArgs({
    options: { id: text, members: text, listen: text, 'data-dir': text, uncompared: { type: 'boolean' } },
    allowPositionals: true,
  });
  const members = values.members.split(',').map((member) => member.split('=') as [string, string]);
  return {
    id: values.id,
    members: Object.fromEntries(members),
    listen: values.listen,
    folder: values['data-dir'],
    // Few entries, so that nodes restart from snapshots and fetch them from each other.
    compaction: { entries: 500, trailingEntries: 100 },
    ...(values.uncompared === true && { consensus: { checkInterval: Infinity } }),
  };
}

/** Logs a divergence as kvs does. */
export function logDivergence(raft: RaftNode<Uint8Array, Uint8Array>): void {
  const alarm = (why: string): void => console.log(JSON.stringify({ why, msg: 'replicas differ' }));
  raft.events.on('diverged', ({ message }) => alarm(message));
  // A replay may have differed before `start` returned.
  const { divergence } = raft.status();
  if (divergence !== undefined) alarm(divergence.message);
}
