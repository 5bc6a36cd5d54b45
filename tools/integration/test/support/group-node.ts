// A node with groups, as a program. Its only argument is a `GroupNodeOptions` in JSON.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import type { RaftApp } from '@lolraft/raft-core';
import { type RaftAppStartOptions, start } from 'lolraft';

export interface GroupNodeOptions extends Omit<RaftAppStartOptions, 'app'> {
  /** While the file `BLOCKS-GROUP` exists, the node cannot run a replica of that group. */
  readonly blocks: string;
  /** Groups that the node creates with itself as the only member, and groups that it deletes. */
  readonly creates?: readonly string[];
  readonly deletes?: readonly string[];
}

const { blocks, creates = [], deletes = [], ...options } = JSON.parse(process.argv[2] ?? '') as GroupNodeOptions;

/** An app whose state is the last command. */
function register({ group, folder }: { readonly group: string; readonly folder: string }): RaftApp {
  if (existsSync(`${blocks}-${group}`) && path.basename(folder).startsWith('group-')) throw new Error('not now');
  let state = '';
  return {
    apply: (commands) => commands.map(({ payload }) => Buffer.from((state = Buffer.from(payload).toString()))),
    query: () => Buffer.from(state),
    async install(snapshot) {
      state = snapshot === undefined ? '' : await text(snapshot.read());
    },
    snapshot() {
      const bytes = Buffer.from(state);
      return { read: () => [bytes] };
    },
  };
}

const node = await start({ ...options, app: register });
for (const group of creates) await node.createGroup(group, { members: [node.id] });
for (const group of deletes) await node.deleteGroup(group);
console.log('the program runs');
