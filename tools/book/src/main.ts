import path from 'node:path';
import { numberIn, parseOptionsOnly, UsageError } from '@lolraft/tool-process-kit';
import { buildBook } from './build.js';
import { BookError } from './errors.js';
import { checkOutputFolder, copySite } from './site/output-folder.js';
import { serveSite } from './site/serve.js';

const HELP = `npm run book -- [options]

Builds the book, and serves it on this machine.

  --port N       the port to serve on (default: 5173)
  --build DIR    write the static site to DIR, and do not serve it
  --base PATH    the URL path of the site, such as /lol/ (default: /)
  --only PAGES   a quick preview of some pages, such as guide,playground; links are not checked`;

function parseBase(text: string): string {
  const segments = text.split('/').filter((segment) => segment !== '');
  if (!segments.every((segment) => /^[\w~-][\w.~-]*$/.test(segment)))
    throw new UsageError(`--base must be a URL path such as /lol/, not "${text}"`);
  return `/${segments.map((segment) => `${segment}/`).join('')}`;
}

async function main(args: readonly string[]): Promise<void> {
  const values = parseOptionsOnly(args, {
    port: { type: 'string', default: '5173' },
    build: { type: 'string' },
    base: { type: 'string', default: '/' },
    only: { type: 'string' },
    help: { type: 'boolean', short: 'h' },
  });
  if (values.help === true) {
    console.log(HELP);
    return;
  }
  const port = numberIn('--port', values.port, { min: 0, max: 65_535, whole: true });
  const options = { base: parseBase(values.base), only: values.only?.split(',') };
  if (values.build === undefined) {
    const { url } = await serveSite(await buildBook(options), port, options.base);
    console.log(`The book is at ${url}${options.only?.[0]?.concat('.html') ?? ''} until you press Ctrl-C.`);
    return;
  }
  // npm runs a script in the root of the checkout, and names the user's folder in INIT_CWD.
  const folder = path.resolve(process.env['INIT_CWD'] ?? '.', values.build);
  checkOutputFolder(folder);
  copySite(await buildBook(options), folder);
  console.log(`The book is in ${folder}. A web server must serve it at the path ${options.base}`);
}

try {
  await main(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof UsageError || error instanceof BookError)) throw error;
  console.error(error instanceof UsageError ? `book: ${error.message}\n\n${HELP}` : `book: ${error.message}`);
  process.exitCode = error instanceof UsageError ? 2 : 1;
}
