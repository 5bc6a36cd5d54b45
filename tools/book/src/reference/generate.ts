import type { Repository } from '../repository.js';
import { commandsPage } from './commands.js';
import { errorsPage } from './errors.js';
import { limitsPage } from './limits.js';
import { llmsText } from './llms.js';
import { GENERATED } from './markdown.js';
import { metricsPage } from './metrics.js';
import { optionsPage } from './options.js';
import { packagesPage } from './packages.js';
import { settingsPage } from './settings.js';
import { Sources } from './sources.js';

const NOTICE = '<!-- Generated from the sources by `npm run docs`. Do not edit. -->';

/**
 * The text of each generated file, by path. They are committed, so that links work in the repository too.
 * @throws {BookError} if the sources lack a description.
 */
export async function generateFiles(repository: Repository): Promise<Map<string, string>> {
  const sources = new Sources(repository);
  const pages = {
    options: optionsPage(sources),
    settings: await settingsPage(sources),
    errors: errorsPage(sources),
    limits: limitsPage(sources),
    metrics: metricsPage(sources),
    packages: packagesPage(sources.packages),
    kvs: commandsPage('kvs'),
    lock: commandsPage('lock'),
    raftctl: commandsPage('raftctl'),
  };
  sources.checkComplete();
  const files = Object.entries(pages).map(
    ([name, blocks]) => [`${GENERATED}/${name}.md`, `${[NOTICE, ...blocks].filter(Boolean).join('\n\n')}\n`] as const,
  );
  return new Map([...files, ['llms.txt', llmsText(repository)]]);
}
