/** Hosts the engine off the main thread, because simulating a long run would freeze the page. */
import { errorMessage } from '@lolraft/raft-core/internal';
import { createEngine, PlaygroundError } from '../engine/index.js';
import type { Call, Reply } from './protocol.js';

const engine = createEngine();

async function execute({ id, method, args }: Call): Promise<Reply> {
  try {
    return { id, result: await Reflect.apply(engine[method].bind(engine), undefined, args) };
  } catch (error) {
    return { id, error: errorMessage(error), isRefusal: error instanceof PlaygroundError };
  }
}

addEventListener('message', ({ data }: MessageEvent<Call>) => {
  execute(data)
    .then((reply) => postMessage(reply))
    .catch(reportError);
});
