/**
 * Runs a callback that must not throw. If it does, the bug must be visible without disrupting the current socket or
 * other connections. So the error is rethrown in a microtask, as an uncaught exception.
 */
export function runIsolated(callback: () => void): void {
  try {
    callback();
  } catch (error) {
    queueMicrotask(() => {
      throw error;
    });
  }
}
