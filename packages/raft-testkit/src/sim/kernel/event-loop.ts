/** What the kernel needs of the real event loop. */
export interface EventLoop {
  /** Calls `run` once the microtask queue is empty. */
  afterMicrotasks(run: () => void): void;
  /** Calls `run` after other tasks, such as timers and I/O, have had their turn. */
  afterTasks(run: () => void): void;
}

interface NodeGlobals {
  readonly process?: { readonly versions?: { readonly node?: string }; readonly nextTick: (run: () => void) => void };
}

let shared: EventLoop | undefined;

/** The event loop of Node or of a browser. Both give the same traces. */
export function eventLoop(): EventLoop {
  // Not imported, so that this package can be bundled for browsers. A bundler's polyfill has no version of Node.
  const { process: node } = globalThis as NodeGlobals;
  shared ??=
    node?.versions?.node === undefined
      ? browserLoop()
      : { afterMicrotasks: (run) => node.nextTick(run), afterTasks: (run) => void setImmediate(run) };
  return shared;
}

/** A browser empties the microtask queue before each task. A message is a task without the minimum delay of timers. */
function browserLoop(): EventLoop {
  const waiting: (() => void)[] = [];
  const channel = new MessageChannel();
  channel.port1.addEventListener('message', () => waiting.shift()?.());
  channel.port1.start();
  const post = (run: () => void): void => {
    waiting.push(run);
    channel.port2.postMessage(0);
  };
  return { afterMicrotasks: post, afterTasks: post };
}
