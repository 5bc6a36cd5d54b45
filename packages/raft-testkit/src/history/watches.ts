/** A change of a key, as reported to its writer or to a watcher. */
export interface RecordedChange {
  /** Orders all changes. The changes of one transaction share a revision. */
  readonly revision: number;
  readonly key: string;
  /** Null: the key was deleted. */
  readonly value: string | null;
}

/** The changes that one watch has delivered. */
export interface RecordedWatch {
  /** Used in problem descriptions. */
  readonly name: string;
  /** The watched key range: `from` is inclusive, `to` exclusive. Default: all keys. */
  readonly from?: string;
  readonly to?: string;
  /** The start revision of the watch. */
  readonly first: number;
  /** The watch claims to be complete up to this revision. Default: the revision of its last change. */
  readonly last?: number;
  /** In delivery order. */
  readonly changes: readonly RecordedChange[];
}

export interface WatchHistory {
  readonly watches: readonly RecordedWatch[];
  /** Changes that were acknowledged to their writers; those of unknown outcome are left out. */
  readonly writes: readonly RecordedChange[];
}

/**
 * Checks that the watches delivered every known change exactly once, in order, and with the same value. Takes time
 * proportional to the number of changes times the number of watches.
 * @returns Descriptions of at most `maxProblems` problems. Empty if there are none.
 */
export function checkWatches({ watches, writes }: WatchHistory, maxProblems = 20): string[] {
  const problems: string[] = [];
  const changes = new Map<string, { readonly change: RecordedChange; readonly source: string }>();
  const add = (problem: string): void => {
    if (problems.length < maxProblems) problems.push(problem);
  };
  const learn = (change: RecordedChange, source: string): void => {
    const name = nameOf(change);
    const known = changes.get(name);
    if (known === undefined) changes.set(name, { change, source });
    else if (known.change.value !== change.value)
      add(`${source} has ${describe(change)}, and ${known.source} ${describe(known.change)}`);
  };
  for (const write of writes) learn(write, 'a writer');
  for (const watch of watches) {
    let before = watch.first;
    const seen = new Set<string>();
    for (const change of watch.changes) {
      learn(change, watch.name);
      if (!covers(watch, change)) add(`${watch.name} received ${describe(change)}, which it does not watch`);
      if (change.revision < before) add(`${watch.name} received ${describe(change)} after revision ${before}`);
      if (seen.has(nameOf(change))) add(`${watch.name} received ${describe(change)} twice`);
      seen.add(nameOf(change));
      before = Math.max(before, change.revision);
    }
  }
  const inOrder = [...changes.values()].map(({ change }) => change).sort((a, b) => a.revision - b.revision);
  for (const watch of watches) {
    const last = watch.last ?? watch.changes.at(-1)?.revision ?? watch.first - 1;
    const seen = new Set(watch.changes.map(nameOf));
    for (const change of inOrder) {
      if (change.revision > last) break;
      if (covers(watch, change) && !seen.has(nameOf(change)))
        add(`${watch.name} missed ${describe(change)}, although it reached revision ${last}`);
    }
  }
  return problems;
}

/** Identifies a change. Unique, because no transaction changes a key twice. */
function nameOf({ revision, key }: RecordedChange): string {
  return `${revision} ${key}`;
}

function covers({ first, from = '', to }: RecordedWatch, { revision, key }: RecordedChange): boolean {
  return revision >= first && key >= from && (to === undefined || key < to);
}

function describe({ revision, key, value }: RecordedChange): string {
  return `revision ${revision}: ${key} ${value === null ? 'deleted' : `= ${value}`}`;
}
