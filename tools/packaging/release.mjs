// npm run release -- --registry URL: builds every package, and publishes it there. Further options go to `npm publish`.
import process from 'node:process';
import { parseArgs } from 'node:util';
import { npm, publishedPackages, withDependencies } from './packages.mjs';
import { stage } from './stage.mjs';

const args = process.argv.slice(2);
const { registry } = parseArgs({ args, options: { registry: { type: 'string' } }, strict: false }).values;
// Publishing cannot be undone, so `--registry` is required and never defaults to the configured registry.
if (!/^https?:\/\/./.test(registry) || !URL.canParse(registry)) {
  console.error('usage: npm run release -- --registry URL [OPTIONS OF npm publish]');
  process.exit(2);
}
const workspace = await stage(withDependencies(publishedPackages().keys()));
// A registry that .npmrc names for the scope would win over --registry.
npm(['publish', '--workspaces', '--loglevel=warn', ...args, `--@lolraft:registry=${registry}`], workspace, 'inherit');
