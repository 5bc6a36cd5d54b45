/** No file name contains it. */
const SEPARATOR = '\0';

/**
 * Sorts file names in small steps: each batch when it is added, and the rest during the iteration. A batch is kept in
 * one buffer, because a million live strings make the garbage collector block the event loop.
 */
export class SortedNames implements Iterable<string> {
  readonly #batches: Buffer[] = [];

  add(names: readonly string[]): void {
    if (names.length > 0) this.#batches.push(Buffer.from(names.toSorted().join(SEPARATOR) + SEPARATOR));
  }

  [Symbol.iterator](): Iterator<string> {
    return namesOf(this.#batches);
  }
}

function namesOf(batches: readonly Buffer[]): Generator<string, undefined> {
  if (batches.length <= 1) return split(batches[0] ?? Buffer.alloc(0));
  const half = batches.length >> 1;
  return merge(namesOf(batches.slice(0, half)), namesOf(batches.slice(half)));
}

function* split(batch: Buffer): Generator<string, undefined> {
  for (let start = 0; start < batch.length; ) {
    const end = batch.indexOf(SEPARATOR, start);
    yield batch.toString('utf8', start, end);
    start = end + 1;
  }
}

function* merge(left: Iterable<string>, right: Generator<string, undefined>): Generator<string, undefined> {
  let other = right.next().value;
  for (const name of left) {
    for (; other !== undefined && other < name; other = right.next().value) yield other;
    yield name;
  }
  if (other !== undefined) yield other;
  yield* right;
}
