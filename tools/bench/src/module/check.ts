// Loads a compiled module once, and exits with 1 if that fails. Argument: its folder.
import { register } from 'node:module';
import { failureText } from '../errors.js';
import { guardRequire } from './guard-require.js';
import { loadModule } from './load.js';

register('./guard-hooks.js', import.meta.url);
guardRequire();

try {
  await loadModule(process.argv[2] ?? '');
  // The module may have started timers.
  process.exit(0);
} catch (error) {
  process.stderr.write(failureText(error), () => process.exit(1));
}
