// Runs before npm packs the package in the current folder: builds it, so that nothing unbuilt is ever packed.
import process from 'node:process';
import { build } from './build.mjs';
import { installed } from './install.mjs';
import { root } from './projects.mjs';

if (process.cwd() === root) {
  // npm also runs `prepack` before the script that is named `pack`.
  if (process.env.npm_command?.startsWith('run')) process.exit(0);
  console.error('lol is many packages: "npm run pack" makes a tarball of each');
  process.exit(1);
}
if (!installed()) {
  console.error('the compiler is not installed: run "npm ci" first');
  process.exit(1);
}
process.exit(build([process.cwd()]));
