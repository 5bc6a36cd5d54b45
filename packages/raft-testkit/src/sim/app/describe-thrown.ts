/** The stack of a thrown value and of its causes, which lead to the user's line. */
export function describeThrown(error: unknown, depth = 4): string {
  if (!(error instanceof Error)) return String(error);
  const text = error.stack ?? error.message;
  return error.cause === undefined || depth === 0
    ? text
    : `${text}\ncaused by ${describeThrown(error.cause, depth - 1)}`;
}
