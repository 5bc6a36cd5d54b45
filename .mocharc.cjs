// Found by mocha from every project folder.
const path = require('node:path');

module.exports = {
  reporter: path.join(__dirname, 'tools/bootstrap/runner/reporter.cjs'),
  require: path.join(__dirname, 'tools/bootstrap/runner/setup.cjs'),
  // Only detects a hanging test. No test takes nearly this long, but a busy machine makes tests many times slower.
  timeout: 300_000,
  'forbid-only': Boolean(process.env.CI),
};
