// The deadline of the running call. The state, the database and the context check it at each use, so a slow call ends
// by an ordinary error. Terminating it instead would leave the libraries on its stack half changed.

/** Calls are synchronous, so at most one runs. Undefined unless that has a finite limit. */
let check: (() => void) | undefined;

/** @throws {AppError} `TIME_LIMIT_EXCEEDED` if the running call has exceeded its limit. */
export function checkDeadline(): void {
  check?.();
}

export function hasDeadline(): boolean {
  return check !== undefined;
}

/** Returns the check of the enclosing call, which the caller must set again. */
export function setDeadline(next: typeof check): typeof check {
  const outer = check;
  check = next;
  return outer;
}
