import { BenchError, failureText } from '../errors.js';
import { type LoadResult, measureCalls, type WindowListener } from '../load/closed-loop.js';
import type { Workload } from '../load/workload.js';
import { loadModule } from './load.js';

/** More requests than this in one event loop iteration, beyond ten per loop, cannot have awaited responses. */
const MAX_EXTRA_REQUESTS = 1_000;

function failed(step: string, error: unknown, onTimeout: string, otherwise = ''): BenchError {
  const { appCode, code, message, outcome } = Object(error) as Partial<Record<string, string>>;
  // The stack of an error from the cluster shows only the client's internals.
  const reason = outcome === undefined ? failureText(error) : `${String(appCode ?? code)}: ${String(message)}`;
  const next = code === 'DEADLINE_EXCEEDED' ? onTimeout : otherwise;
  return new BenchError('LOAD_FAILED', `${step} failed: ${reason}\n${next}`.trim());
}

/**
 * Runs `setup` and then the requests of a compiled module. After a failure the process must exit, to end the load.
 * @throws {BenchError} at the first failure, because the cost of failing requests is rarely what a user wants to see.
 */
export async function runModuleLoad(
  folder: string,
  addresses: readonly string[],
  workload: Workload,
  window: WindowListener,
): Promise<LoadResult> {
  const { connect, setup, request } = await loadModule(folder);
  const client = connect(addresses);
  try {
    await setup?.(client);
  } catch (error) {
    throw failed('setup', error, 'Make fewer calls at once in setup.');
  }
  let next = 0;
  let inIteration = 0;
  const call = async (): Promise<void> => {
    if (inIteration++ === 0) setImmediate(() => (inIteration = 0));
    if (inIteration > 10 * workload.concurrency + MAX_EXTRA_REQUESTS) {
      throw new BenchError(
        'LOAD_FAILED',
        'request does not wait for a response: return or await the call of the client',
      );
    }
    const sequence = next++;
    try {
      await request(client, sequence);
    } catch (error) {
      throw failed(
        `request ${sequence}`,
        error,
        'If the app is this slow, lower --concurrency.',
        'If you expect this error, catch it in request.',
      );
    }
  };
  const result = await new Promise<LoadResult>((resolve, reject) => {
    // A failed call never settles, so that its loop makes no further request.
    const callOrAbort = (): Promise<void> => new Promise((done) => void call().then(done, reject));
    measureCalls(callOrAbort, workload, window, workload.concurrency).then(resolve, reject);
  });
  await client.close();
  if (result.operations > 0) return result;
  throw new BenchError(
    'LOAD_FAILED',
    'no request ended in the measured window: raise --duration, or lower --concurrency',
  );
}
