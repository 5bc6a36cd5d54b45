// Preloaded into a node's process, whose standard input is a pipe from its parent.
// When the parent exits for any reason, the node sends itself SIGTERM.
// CommonJS, since Node takes longer to start if it preloads an ES module.
// Node loads this into each thread, and the standard input of a worker ends at once.
if (process.getBuiltinModule('node:worker_threads').isMainThread) {
  process.stdin.on('error', () => undefined);
  process.stdin.on('close', () => {
    // As `raise` of signals.ts, which is an ES module.
    if (!process.emit('SIGTERM', 'SIGTERM')) process.kill(process.pid, 'SIGTERM');
  });
  process.stdin.resume();
  process.stdin.unref();
}
