import { readConfiguration } from '../../consensus/membership/configurations.js';
import type { EntryBatch } from '../../model/entry-batch.js';
import { EntryCursor } from '../../model/entry-cursor.js';
import { EntryKind } from '../../model/entry.js';
import type { AppliedCommand } from '../../ports/app.js';
import type { SessionTable } from '../../sessions/session-table.js';
import type { EntryDecision } from '../../sessions/session-registry.js';

/** The session table's decision for each entry of a batch, and the commands that the app must apply. */
export interface ClassifiedBatch {
  readonly decisions: readonly EntryDecision[];
  readonly commands: readonly AppliedCommand[];
}

/**
 * Checks a committed batch against the session table. `apply` and `fold` both use this, so they see exactly the same
 * commands.
 * @throws {UnknownEntryError | CorruptionError} for an entry that this build cannot read.
 */
export function classifyBatch(table: SessionTable, batch: EntryBatch): ClassifiedBatch {
  const decisions: EntryDecision[] = [];
  const commands: AppliedCommand[] = [];
  const entry = new EntryCursor(batch);
  for (; entry.index <= batch.lastIndex; entry.index++) {
    const decision = table.judge(entry);
    decisions.push(decision);
    const { index, term, time, payload } = entry;
    if (entry.kind === EntryKind.Configuration) {
      const { settings, configuration } = readConfiguration(payload);
      table.configure(index, settings);
      table.appVersion = configuration.appVersion ?? 0;
    }
    if (decision.type === 'apply') commands.push({ index, term, time, appVersion: table.appVersion, payload });
  }
  return { decisions, commands };
}
