// npm runs this when it installs lol from git, which is the only chance to build it for that user. npm also runs it
// after `npm install` in a checkout. There it does nothing, because each script builds what it needs.
import process from 'node:process';
import { addDeprecations } from './deprecations.mjs';
import { compileSources } from './compile-sources.mjs';
import { bundlePrograms } from './programs/bundle.mjs';
import { appFolders, publishedFolders, readManifest, root, writeManifest } from './projects.mjs';
import { publishedManifest } from './published-form.mjs';

const { npm_command: command, npm_package_resolved: packed } = process.env;
// For the first `npx kvs` in a checkout, npm links the checkout into its own folder and reports its source as `null`.
const isLinked = command === 'exec' && packed === 'null';
const isCheckout = isLinked || (packed === undefined && (command === 'install' || command === 'ci'));
if (!isCheckout) {
  const status = compileSources(publishedFolders(), { declaration: true });
  if (status !== 0) process.exit(status);
  for (const folder of publishedFolders()) addDeprecations(folder);
  try {
    await bundlePrograms(appFolders());
  } catch (error) {
    console.error(`the command lines work, but start slowly, because they cannot be bundled: ${error.message}`);
  }
  // Only in the temporary clone that npm has made: a user's own checkout must not change.
  if (/[\\/]git-clone[^\\/]*$/.test(root))
    for (const folder of publishedFolders()) writeManifest(folder, publishedManifest(readManifest(folder)));
}
