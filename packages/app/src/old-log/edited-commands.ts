// A command that was edited together with the upgrade gives the calls in the log other results than their callers got.
// A start with the unchanged program restores the right ones, until a snapshot stores the others. A build tool may
// change the text too, so the node serves on. The rule: only the operator can request that such results are stored.
//
// - The node refuses each request for a snapshot, as by a backup or a shutdown, except that of `raftctl compact`.
// - The switch waits for a snapshot.
// - A restore needs `acceptDifferences`, unless the digests of the log confirm the results.
import { changedCommands } from '../manifest.js';
import type { CallsMachine } from './call-log.js';

/** The commands with another source text than the log records, of which a call after `index` was replayed. */
export function editedInReplay({ calls, meta, rules }: CallsMachine, index: number): string[] {
  if (meta.manifest === undefined || rules === undefined) return [];
  return changedCommands(meta.manifest, rules.manifest).filter((name) => (calls.replayed.get(name) ?? 0) > index);
}

export function editedText(commands: readonly string[]): string {
  return (
    `earlier calls of ${commands.join(', ')} were run again with another source text than the log records. ` +
    'If you have edited the code, start the unchanged program, and keep its state with "raftctl keep" if it then ' +
    'raises an alarm. If only a bundler or minifier has changed the text, accept the results with ' +
    '"raftctl compact --no-erase"'
  );
}
