/** Hosts the engine off the main thread, because simulating a long run would freeze the page. */
import type { Call } from './protocol.js';

// Safari runs the entry of a worker again if another chunk imports it. So the entry has no code to share.
const loaded = import('./execute.js');

addEventListener('message', ({ data }: MessageEvent<Call>) => {
  loaded
    .then(({ execute }) => execute(data))
    .then((reply) => postMessage(reply))
    .catch(reportError);
});
