/** Background work that can be aborted and awaited. */
export interface Job<T = void> {
  readonly stop: AbortController;
  /** Never rejects. */
  readonly done: Promise<T>;
}
