import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { runProcess } from './process.js';

/** An event from `run-tests`. */
export type TestEvent =
  | { readonly type: 'loaded' }
  | { readonly type: 'begin'; readonly file: string; readonly title: string }
  | {
      readonly type: 'fail';
      readonly file: string;
      readonly title: string;
      readonly timedOut: boolean;
      readonly message: string;
    }
  | { readonly type: 'end' };

/** The first test that did not pass. */
export interface TestFailure {
  readonly file: string;
  readonly title: string;
  readonly how: 'fails' | 'hangs' | 'crashes';
  readonly message: string;
}

const RUNNER = fileURLToPath(new URL('./run-tests.js', import.meta.url));
/** The timeout of a test in `npm test`, in milliseconds. */
export const MOCHA_TIMEOUT_MS = (createRequire(import.meta.url)('../../../../.mocharc.cjs') as { timeout: number })
  .timeout;
/** A process that does not even report a timeout this long after it is due has a blocked event loop. */
const SILENCE_AFTER_TIMEOUT_MS = 35_000;

export interface RunOptions {
  /** The timeout of a test that sets none. */
  readonly timeoutMs: number;
  /** The full title of the only test to run. Default: all tests of the files. */
  readonly only?: string | undefined;
  /** The process is killed after this time without an event. Default: 35 seconds more than the timeout. */
  readonly silenceMs?: number | undefined;
  /** Receives the milliseconds from the start of each test to the next event. Loading the files has the title ''. */
  readonly onDuration?: ((title: string, milliseconds: number) => void) | undefined;
}

/**
 * Runs test files up to the first failure. Returns undefined if all pass.
 * @throws if the files cannot be loaded.
 */
export async function runTests(
  cwd: string,
  files: readonly string[],
  { timeoutMs, only = '', silenceMs = timeoutMs + SILENCE_AFTER_TIMEOUT_MS, onDuration }: RunOptions,
): Promise<TestFailure | undefined> {
  const seen: { current?: TestEvent & { type: 'begin' }; failure?: TestFailure; loaded: boolean; ended: boolean } = {
    loaded: false,
    ended: false,
  };
  let lastEventAt = performance.now();
  const { silent, stderr } = await runProcess(process.execPath, [RUNNER, String(timeoutMs), only, ...files], {
    cwd,
    silenceMs,
    onLine: (line) => {
      const event = JSON.parse(line) as TestEvent;
      onDuration?.(seen.current?.title ?? '', performance.now() - lastEventAt);
      lastEventAt = performance.now();
      switch (event.type) {
        case 'loaded':
          seen.loaded = true;
          break;
        case 'begin':
          seen.current = event;
          break;
        case 'fail': {
          const { file, title, timedOut, message } = event;
          seen.failure ??= { file, title, how: timedOut ? 'hangs' : 'fails', message };
          break;
        }
        case 'end':
          seen.ended = true;
      }
    },
  });
  if (seen.failure !== undefined) return seen.failure;
  if (!seen.loaded && !silent) throw new Error(`the tests in ${cwd} do not load: ${stderr}`);
  if (seen.ended) return undefined;
  const { file, title } = seen.current ?? { file: files[0] ?? '', title: 'loading the tests' };
  return { file, title, how: silent ? 'hangs' : 'crashes', message: stderr };
}
