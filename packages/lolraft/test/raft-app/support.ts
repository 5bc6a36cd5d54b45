import { appendFileSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import type { AppliedCommand } from '@lolraft/raft-core';
import type { RaftApp, RaftAppContext, SnapshotSource, StoredSnapshot } from '../../src/index.js';

export const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

/** Joins its commands. */
export class Journal implements RaftApp {
  text = '';

  apply(commands: readonly AppliedCommand[]): Uint8Array[] {
    return commands.map(({ payload }) => Buffer.from((this.text += textOf(payload))));
  }

  query(): Uint8Array {
    return Buffer.from(this.text);
  }

  snapshot(): SnapshotSource {
    const bytes = this.query();
    return { read: () => [bytes] };
  }

  async install(snapshot: StoredSnapshot | undefined): Promise<void> {
    this.text = snapshot === undefined ? '' : await text(snapshot.read());
  }
}

/** The same with `fold` and `applyInSteps`. */
export function foldingJournal(): RaftApp {
  const journal = new Journal();
  return {
    apply() {
      throw new Error('applyInSteps replaces apply');
    },
    *applyInSteps(commands) {
      yield;
      return journal.apply(commands);
    },
    query: () => journal.query(),
    install: (snapshot) => journal.install(snapshot),
    fold: (old, batches) => ({
      async *read() {
        yield* old?.read() ?? [];
        for await (const batch of batches) yield* batch.map(({ payload }) => payload);
      },
    }),
  };
}

/** The same in a file. */
export function durableJournal({ folder }: RaftAppContext): RaftApp {
  const file = path.join(folder, 'journal');
  const query = (): Uint8Array => readFileSync(file);
  const sourceOf = (bytes: Uint8Array): SnapshotSource => ({ read: () => [bytes] });
  return {
    query,
    apply: (commands) =>
      commands.map(({ payload }) => {
        appendFileSync(file, payload);
        return query();
      }),
    snapshot: () => sourceOf(query()),
    install: async (snapshot) => writeFileSync(file, snapshot === undefined ? '' : await text(snapshot.read())),
    durableState: {
      checkpoint: () => ({ ...sourceOf(Buffer.from(String(query().length))), sync: () => undefined }),
      open: async (checkpoint) => truncateSync(file, Number(await text(checkpoint.read()))),
    },
  };
}
