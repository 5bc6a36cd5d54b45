/** A call of any API, as the node's limits see it. */
export interface Call {
  /** Aborts when the caller stops waiting. It is created on demand, so only long responses use it. */
  readonly gone: AbortSignal;
  /** The same object for all calls of a connection. Without it, the call counts as a connection of its own. */
  readonly connection?: object | undefined;
}
