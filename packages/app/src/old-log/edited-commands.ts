// A command that was edited together with the upgrade gives the calls in the log other results than their callers got.
// Until a snapshot stores those, a start with the unchanged program restores the right ones. The switch would end that.
// A build tool may change the text too, so the node serves on, and an operator's snapshot accepts the results.
import { changedCommands } from '../manifest.js';
import type { CallsMachine } from './call-log.js';

/**
 * The commands with another source text than the log records, whose calls from before this node's start no snapshot
 * has yet. A database has stored their results at once.
 */
export function editedInReplay({ calls, meta, rules, usesEngine }: CallsMachine, snapshotIndex: number): string[] {
  if (meta.manifest === undefined || rules === undefined || usesEngine) return [];
  return changedCommands(meta.manifest, rules.manifest).filter(
    (name) => (calls.replayed.get(name) ?? 0) > snapshotIndex,
  );
}

export function editedText(commands: readonly string[]): string {
  return (
    `earlier calls of ${commands.join(', ')} were run again with another source text than the log records. ` +
    'If only a bundler or minifier has changed it, run "raftctl compact --no-erase". ' +
    'If you have edited the code, start the unchanged program first, or the results of those calls are lost'
  );
}
