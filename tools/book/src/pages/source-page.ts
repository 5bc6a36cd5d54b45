import path from 'node:path';
import type { Repository } from '../repository.js';

const HIGHLIGHTED = new Set(['ts', 'js', 'py', 'proto', 'json', 'jsonc', 'yaml', 'yml', 'sh']);

/** Markdown that shows a source file, or lists a folder. The site must work without a hosted repository. */
export function sourcePage(repository: Repository, file: string): string {
  const title = `# \`${file}\`\n\n`;
  if (!repository.files.includes(file)) {
    const names = repository.filesIn(file).map((inner) => path.posix.relative(file, inner));
    return title + names.map((name) => `- [\`${name}\`](${path.posix.basename(file)}/${name})\n`).join('');
  }
  const text = repository.read(file).trimEnd();
  const extension = path.extname(file).slice(1);
  const fence = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map((run) => run.length)) + 1);
  return `${title}${fence}${HIGHLIGHTED.has(extension) ? extension : 'text'}\n${text}\n${fence}\n`;
}
