// Loaded into each node with `--import`. Without a collection first, garbage would hide a small leak.
process.on('SIGUSR2', () => {
  if (gc === undefined) throw new Error('start Node with --expose-gc');
  gc();
  // Buffers are freed in the background, which the next collection waits for.
  gc();
  console.log(`memory: ${JSON.stringify(process.memoryUsage())}`);
});
