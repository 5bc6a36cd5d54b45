// Loads a compiled module once, and exits with 1 if that fails. Argument: its folder.
import { writeFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import path from 'node:path';
import { failureText } from '../errors.js';
import { resolve } from './guard-hooks.js';
import { guardRequire } from './guard-require.js';
import { loadModule, SQLITE_MARKER } from './load.js';

registerHooks({ resolve });
guardRequire();

try {
  const folder = process.argv[2] ?? '';
  if ((await loadModule(folder)).isInSqlite) writeFileSync(path.join(folder, SQLITE_MARKER), '');
  // The module may have started timers.
  process.exit(0);
} catch (error) {
  process.stderr.write(failureText(error), () => process.exit(1));
}
