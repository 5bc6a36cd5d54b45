import { errorMessage } from '@lolraft/raft-core/internal';
import { createEngine, PlaygroundError } from '../engine/index.js';
import type { Call, Reply } from './protocol.js';

const engine = createEngine();

/** Runs a call on the engine of this worker. A failure becomes a reply. */
export async function execute({ id, method, args }: Call): Promise<Reply> {
  try {
    return { id, result: await Reflect.apply(engine[method].bind(engine), undefined, args) };
  } catch (error) {
    return { id, error: errorMessage(error), isRefusal: error instanceof PlaygroundError };
  }
}
