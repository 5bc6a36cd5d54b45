import type { RaftApp } from '../../ports/app.js';

/** See `RaftApp.runCalls`. */
export function runCalls(app: Pick<RaftApp, 'runCalls'>, kind: 'command' | 'query', loop: () => void): void {
  if (app.runCalls === undefined) loop();
  else app.runCalls(kind, loop);
}
