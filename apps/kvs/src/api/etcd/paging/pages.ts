import type { View } from '../../views.js';

/** A repeated field that is too large to build at once. Each iteration gives the same pages; none of them is empty. */
export class Pages<T> implements AsyncIterable<readonly T[]> {
  readonly #iterate: () => AsyncIterator<readonly T[]>;

  constructor(iterate: () => AsyncIterator<readonly T[]>) {
    this.#iterate = iterate;
  }

  [Symbol.asyncIterator](): AsyncIterator<readonly T[]> {
    return this.#iterate();
  }

  /** The same pages, with `fail` to replace their errors. */
  catch(fail: (error: unknown) => never): Pages<T> {
    return new Pages(() => {
      const pages = this.#iterate();
      return { next: () => pages.next().catch(fail) };
    });
  }
}

/** The property of a response that has the view from which its `Pages` are read. The sender closes the view. */
export const VIEW = Symbol('view');

export interface MaybePaged {
  readonly [VIEW]?: View;
}

/** Undefined for a response without `Pages`. */
export function viewOf(response: MaybePaged): View | undefined {
  return response[VIEW];
}
