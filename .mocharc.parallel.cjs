// For projects whose test files are independent and often wait. Runs two files at a time, or more on many cores.
const os = require('node:os');

module.exports = {
  ...require('./.mocharc.cjs'),
  parallel: true,
  jobs: Math.max(2, Math.floor(os.availableParallelism() / 2)),
};
