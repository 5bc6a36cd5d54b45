/** What the limits of a node need to know of a call, whatever its API. */
export interface Call {
  /** Fires if the caller waits no more. Only a long response asks for it, since it is made on demand. */
  readonly gone: AbortSignal;
  /** The same object for all calls of a connection. Without it, the call counts as a connection of its own. */
  readonly connection?: object | undefined;
}
