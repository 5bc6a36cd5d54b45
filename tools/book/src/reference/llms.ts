import { MANUAL, type Parts, REFERENCE } from '../contents.js';
import type { Repository } from '../repository.js';
import { GENERATED } from './markdown.js';

const INTRODUCTION = `# lol

> A Raft library for TypeScript. Declare a state and its commands with \`defineApp\` of the package \`lolraft\`, and run it
> on several machines with \`start\`. It comes with a key-value server (kvs), a lock service, and the admin tool raftctl.

Read docs/guide.md first. Commands are synchronous, and request timers and side effects through their context. A change
of the stored data's shape needs a named migration. Paths are relative to this file.`;

/** The table of contents in the format of llms.txt. Each page is described by its headings. */
export function llmsText(repository: Repository): string {
  const item = ([file, label]: [string, string]): string => {
    const headings = file.startsWith(GENERATED)
      ? null
      : repository.read(file).match(/(?<=^## )(?!Common mistakes).+/gm);
    return `- [${label}](${file})${headings === null ? '' : `: ${headings.join('; ')}`}`;
  };
  const items = (part: Parts[string]): string[] =>
    Object.entries(part)
      .filter(([file]) => file.startsWith('docs/'))
      .map(item);
  const manual = Object.entries(MANUAL).map(([heading, part]) => `## ${heading}\n\n${items(part).join('\n')}`);
  const reference = `## Reference\n\n${Object.values(REFERENCE).flatMap(items).join('\n')}`;
  return `${[INTRODUCTION, ...manual, reference].join('\n\n')}\n`;
}
