// What the switch records, and whether this node's build could serve the result.
import { planFor } from '../changes/plan.js';
import type { ReplicatedState } from '../machine/replicated-state.js';
import { changedFields, type Manifest } from '../manifest.js';
import { hasDatabase, type MigrationRecord } from '../state/database.js';
import type { BuildVersion } from '../version.js';

/** The manifest and the applied migrations with which a leader of this build begins the log of changes. */
export function switchResult(code: BuildVersion): { target: Manifest; migrations: readonly MigrationRecord[] } {
  const { previous: logged, lastVersion } = code;
  const { manifest } = logged;
  // A log of calls has run the SQL of its schema, and no named migration in memory.
  const { app } = changedFields(manifest, code.manifest).length === 0 ? code : logged;
  return {
    target: { ...manifest, version: manifest.version + 1, replicate: 'changes', lastVersion },
    migrations: hasDatabase(app) ? app.state.database.migrations : [],
  };
}

/** Why this build could neither serve nor migrate the result. Undefined until the state has the build's version. */
export function conflictAfterSwitch({ code, meta, state }: ReplicatedState): string | undefined {
  if (meta.manifest?.version !== code.previous.manifest.version) return undefined;
  const { target: manifest, migrations } = switchResult(code);
  return planFor(code, { meta: { ...meta, manifest, migrations }, state }).conflict;
}
