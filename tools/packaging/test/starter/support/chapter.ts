import { readFileSync } from 'node:fs';
import path from 'node:path';
import { applyDiff, replaceOnce } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { root } from '../../../src/workspace.js';
import { shellBlocks } from '../../support/pages.js';
import { Project } from '../../support/project.js';

export const CHAPTER = 'docs/web-app.md';

/** The chapter's blocks of one language. The first line of each is a comment that names a file of the starter. */
export function fileBlocks(language: string): { readonly file: string; readonly text: string }[] {
  const blocks = readFileSync(path.join(root, CHAPTER), 'utf8').matchAll(/^```(.+)\n\/\/ (\S+)\n([^]*?)^```$/gm);
  return [...blocks].filter(([, each]) => each === language).map(([, , file = '', text = '']) => ({ file, text }));
}

/** An empty project in which npm runs no install scripts. */
export const emptyProject = (): Project => new Project({ npm_config_ignore_scripts: 'true' });

/** Runs the chapter's first commands, except for the last, which keeps running. */
export async function install(project: Project): Promise<void> {
  const commands = shellBlocks('Run it', CHAPTER)[0].trimEnd().split('\n');
  expect(commands).to.have.length.at.most(4);
  expect(commands.pop()).to.equal('npm run dev');
  await project.sh(commands.join('\n'));
}

/** Replaces a text that the file must have exactly once. */
export function edit(project: Project, file: string, before: string, after: string): void {
  project.write(file, replaceOnce(readFileSync(project.path(file), 'utf8'), before, after));
}

/** Follows the chapter's steps to a new column, and builds the result. */
export async function addColumn(project: Project): Promise<void> {
  for (const { file, text } of fileBlocks('diff'))
    project.write(file, applyDiff(readFileSync(project.path(file), 'utf8'), text));
  await project.sh(shellBlocks('Add a column', CHAPTER).join(''));
}
