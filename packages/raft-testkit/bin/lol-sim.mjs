#!/usr/bin/env node
// This file exists before the build, so that npm can link it and make it executable on install.
try {
  await import('../dist/src/cli/lol-sim.js');
} catch (error) {
  if (error.code !== 'ERR_MODULE_NOT_FOUND') throw error;
  console.error(`lol-sim or a dependency is not built: run "npm run build" in its repository (${error.message})`);
  process.exitCode = 1;
}
