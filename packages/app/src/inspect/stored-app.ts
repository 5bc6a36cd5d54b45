import { InvalidArgumentError } from '@lolraft/raft-core';
import { decodeMessage, type Entry, hasChanges, isMessage, isMigrationEntry } from '../machine/messages.js';
import { metaOfSnapshot } from '../machine/snapshot.js';
import { hasSchema } from '../manifest.js';

/** All that an app must have in common with a log of changes to apply it. */
export interface StoredApp {
  readonly name: string;
  readonly storage: 'memory' | 'sqlite';
}

/**
 * The app that replays these commands after a snapshot. Undefined if they add nothing to the snapshot.
 * @throws {InvalidArgumentError} if a command needs the app's own code.
 */
export async function storedAppOf(
  snapshot: AsyncIterable<Uint8Array>,
  commands: AsyncIterable<{ readonly index: number; readonly payload: Uint8Array }>,
): Promise<StoredApp | undefined> {
  let manifest = (await metaOfSnapshot(snapshot))?.manifest;
  for await (const { index, payload } of commands) {
    if (!isMessage(payload)) throw needsCode(index);
    if (hasChanges(payload)) continue;
    const entry = decodeMessage<Entry>(payload).header;
    const isOfChanges = manifest === undefined ? isMigrationEntry(entry) : manifest.replicate === 'changes';
    if (!isOfChanges || entry.type === 'logCalls') throw needsCode(index);
    if (entry.type === 'commitMigration') manifest = entry.target;
  }
  return manifest?.replicate && { name: manifest.name, storage: hasSchema(manifest) ? 'sqlite' : 'memory' };
}

function needsCode(index: number): InvalidArgumentError {
  return new InvalidArgumentError(
    `that point needs a log of calls from entry ${index} on, which only the app's code can replay: ` +
      `restore it as a drill and export from that, or export --before ${index}`,
  );
}
