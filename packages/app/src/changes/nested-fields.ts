// A new field within an object of `state()` needs a migration. No result of `state()` tells such a field from a key
// that is computed from the date or the machine, so the rules also ask whether the build has changed:
//
// 1. Before it serves, a leader records its fields and its `buildId` in the manifest. That is the baseline.
// 2. A build is refused for a field that neither the baseline nor the stored state has.
// 3. A recorded build may replace the keys of an object: those are computed. It may not just add one, because its id
//    does not cover the modules that it imports.
// 4. A leader with 0.4.0 records nothing, so its first change ends the baseline. Without one, no build is refused.
import type { Meta } from '../machine/snapshot.js';
import { hasSchema, isTablePath, lacksField, type Manifest, missingFrom } from '../manifest.js';
import type { StoredState } from '../state/stored-state.js';

/** The most builds that a baseline records. An older build counts as changed. */
const MAX_BUILDS = 16;

export const COMPUTED_KEY_ADVICE =
  'If state() computes such a key, as from the date, remove it from state(), and let a command create it';

const isNested = (path: string): boolean => path.includes('.');

/** Whether the commit of this manifest begins a baseline. A database needs none. */
export function isBaseline(manifest: Manifest): boolean {
  return manifest.builds !== undefined && !hasSchema(manifest);
}

function isRecorded({ builds = [] }: Manifest, recorded: Manifest | undefined): boolean {
  return builds.every((id) => recorded?.builds?.includes(id));
}

/** Rule 1. A build with only tables need not begin a baseline, and one without nested fields adds nothing to it. */
export function isMissingFromBaseline(code: Manifest, { manifest, hasBaseline }: Meta): boolean {
  if (!isBaseline(code) || code.fields.every(isTablePath)) return false;
  return hasBaseline !== true || (code.fields.some(isNested) && !isRecorded(code, manifest));
}

/** Rule 1: the manifest that a leader records if it runs no migration. No field is gone then, so all stay. */
export function addedToBaseline(code: Manifest, recorded: Manifest): Manifest {
  const fields = [...new Set([...recorded.fields, ...code.fields])].sort();
  const builds = [...new Set([...(code.builds ?? []), ...(recorded.builds ?? [])])].slice(0, MAX_BUILDS);
  return { ...code, fields, builds };
}

/** Rules 2 to 4: the fields for which a build is refused. */
export function missingNestedFields(code: Manifest, { manifest, hasBaseline }: Meta, state: StoredState): string[] {
  if (manifest === undefined || hasBaseline !== true || !isBaseline(code)) return [];
  const added = missingFrom(manifest.fields, code.fields).filter(isNested);
  if (added.length === 0) return [];
  const stored = state.fields.decode();
  const gone = isRecorded(code, manifest) ? missingFrom(code.fields, manifest.fields).filter(isNested) : [];
  const computed = gone.map((path) => path.slice(0, path.lastIndexOf('.') + 1));
  return added.filter((path) => !computed.some((parent) => path.startsWith(parent)) && lacksField(stored, path));
}
