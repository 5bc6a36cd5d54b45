/** Background work that can be aborted and awaited. */
export interface Job {
  readonly stop: AbortController;
  /** Never rejects. */
  readonly done: Promise<void>;
}
