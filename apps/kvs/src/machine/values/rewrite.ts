import { type Stepwise, WorkBudget } from '@lolraft/app/parts';
import type { Store } from '../state/store.js';
import type { Version } from '../tree/version.js';
import type { Segment } from './segment.js';
import type { ValueLog } from './value-log.js';

/** The least used segments whose values fit into `maxBytes`, and the size of these values. */
export function selectFitting(sparse: readonly Segment[], maxBytes: number): { selected: Set<Segment>; bytes: number } {
  const selected = new Set<Segment>();
  let bytes = 0;
  for (const segment of [...sparse].sort((a, b) => a.used / a.size - b.used / b.size)) {
    if (bytes + segment.used > maxBytes) continue;
    bytes += segment.used;
    selected.add(segment);
  }
  return { selected, bytes };
}

/**
 * Moves all values out of some segments, and ends early if a write fails. Commands may be applied between the steps.
 * They move versions from the keys to the end of the history, so the history is visited last.
 * @param current Returns the state that `values` belongs to.
 */
export function* rewrite(current: () => Store, values: ValueLog, sparse: ReadonlySet<Segment>): Stepwise<void> {
  const budget = new WorkBudget();
  const bytesToMove = (version: Version): number =>
    version.isReference && sparse.has(values.segmentOf(version)) ? version.valueLength : 0;
  values.seal(sparse);
  for (let walk = current().walk(), found = walk.next(); found !== undefined; found = walk.next()) {
    const bytes = bytesToMove(found);
    if (bytes > 0 && !values.move(found)) return;
    if (!budget.spend(bytes)) continue;
    const { key } = found;
    yield;
    walk = current().walk(key);
  }
  const end = current().history.firstAfter(Infinity);
  for (let number = current().history.firstAfter(0); number < end; number++) {
    const found = current().history.logged(number)?.replaced;
    const bytes = found === undefined ? 0 : bytesToMove(found);
    if (found !== undefined && bytes > 0 && !values.move(found)) return;
    if (budget.spend(bytes)) yield;
  }
}
