import { TimeSlicer } from '../../../internal/time-slicer.js';
import { settingsOf, type Configuration } from '../../../model/configuration.js';
import type { Clock } from '../../../ports/clock.js';
import { SessionTable } from '../../../sessions/session-table.js';
import { decodeSessions } from '../../../sessions/table-codec.js';

/**
 * Decodes a snapshot's session table, with the settings of the snapshot's configuration.
 * @throws {CorruptionError | UnknownEntryError}
 */
export async function readSessionTable(
  pieces: readonly Uint8Array[],
  configuration: Configuration,
  clock: Clock,
): Promise<SessionTable> {
  const table = new SessionTable(settingsOf(configuration), configuration.appVersion);
  const slicer = new TimeSlicer(clock);
  for (const session of decodeSessions(pieces)) {
    table.restore(session);
    await slicer.yieldIfDue();
  }
  return table;
}
