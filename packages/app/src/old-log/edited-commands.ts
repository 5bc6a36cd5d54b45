// A command that was edited together with the upgrade gives the calls in the log other results than their callers got.
// Until a snapshot stores those, a start with the unchanged program restores the right ones. The switch would end that.
// A build tool may change the text too, so the node serves on, and an operator's snapshot accepts the results.
// A restore follows the same rule: the operator must accept such results, unless the log's digests confirm them.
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
    'If only a bundler or minifier has changed it, run "raftctl compact --no-erase". ' +
    'If you have edited the code, start the unchanged program first, or the results of those calls are lost'
  );
}
