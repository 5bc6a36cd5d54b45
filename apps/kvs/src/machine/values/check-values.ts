import type { Store } from '../state/store.js';
import type { Version } from '../tree/version.js';

/** A step reads about this much. */
const STEP_BYTES = 256 * 1024;
/** What a visit and a read count for, besides the bytes of the value. A read may have to wait for the disk. */
const VISIT_BYTES = 128;
const READ_BYTES = 8 * 1024;
/** Keys and history that are newer than the pass are skipped quickly. Otherwise new keys could keep it from ending. */
const SKIP_BYTES = 16;

/**
 * Calls `check` for each value that is in a segment, in short steps. Commands may be applied between the steps. They
 * move versions from the keys to the end of the history, so the history is visited last.
 */
export function* checkValues(
  current: () => Store,
  check: (version: Version, isCurrent: boolean) => void,
): Generator<void, void> {
  const { revision } = current();
  let bytes = 0;
  const endsStep = (version: Version | undefined, isCurrent: boolean): boolean => {
    // A newer version of a key may share the value of an old one.
    const since = isCurrent ? 'createRevision' : 'modRevision';
    const isSkipped = version === undefined || (version.exists && version[since] > revision);
    bytes += isSkipped ? SKIP_BYTES : VISIT_BYTES;
    if (!isSkipped && version.isReference) {
      check(version, isCurrent);
      bytes += READ_BYTES + version.valueLength;
    }
    return bytes >= STEP_BYTES;
  };
  for (let walk = current().walk(), found = walk.next(); found !== undefined; found = walk.next()) {
    if (!endsStep(found, true)) continue;
    const next = `${found.key}\0`;
    for (; bytes >= STEP_BYTES; bytes -= STEP_BYTES) yield;
    walk = current().walk(next);
  }
  const end = current().history.firstAfter(Infinity);
  for (let number = current().history.firstAfter(0); number < end; number++)
    if (endsStep(current().history.logged(number)?.replaced, false))
      for (; bytes >= STEP_BYTES; bytes -= STEP_BYTES) yield;
}
