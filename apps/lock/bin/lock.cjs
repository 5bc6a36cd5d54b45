#!/usr/bin/env node
'use strict';
// Exists before anything is built, so that an installation can link it and make it executable.
const { existsSync } = require('node:fs');
const path = require('node:path');

const start = path.join(__dirname, '../dist/program/start.cjs');
const run = existsSync(start) ? require(start) : () => import('../dist/src/main.js');
run().catch((error) => {
  if (error.code !== 'ERR_MODULE_NOT_FOUND') throw error;
  console.error(
    `lock is not built, or a dependency is missing: run "npm run build" in its repository (${error.message})`,
  );
  process.exitCode = 1;
});
