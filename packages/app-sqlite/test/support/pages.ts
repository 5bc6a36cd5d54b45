import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { transformSync } from 'esbuild';
import { ROOT } from './binding.js';

/** The text of the pages about SQLite. If two of their programs have the same name, the first counts. */
export const pages = ['sqlite', 'reference/sqlite']
  .map((page) => readFileSync(`${ROOT}docs/${page}.md`, 'utf8'))
  .join('');

/** Runs the declarations for which the chapter shows no program. */
const USE = `
import { sqlite } from '@lolraft/app-sqlite';
import { defineApp } from 'lolraft';
import { testCluster } from 'lolraft/testing';
import { state } from './notes.mts';
import { app } from './users.mts';

const options = { sqlite: 'better-sqlite3', timeout: 60_000 };
await using users = await testCluster(app, options);
const { name, token } = await users.commands.add('anna');
const old = defineApp({
  name: 'notes',
  state: sqlite('CREATE TABLE notes (body TEXT)'),
  commands: { add: (db) => db.prepare("INSERT INTO notes (body) VALUES ('a') RETURNING *").get() },
});
await using notes = await testCluster(old, options);
const next = await notes.deploy(defineApp({ ...old, state }));
console.log(name, token?.length, await next.commands.add());`;
export const OUTPUT_OF_USE = "anna 36 { body: 'a', author: null }";

/** Writes `NAME.mts`, and `NAME.mjs` to run it. */
export function writeProgram(folder: string, name: string, source: string): void {
  writeFileSync(path.join(folder, `${name}.mts`), source);
  const { code } = transformSync(source.replaceAll('.mts', '.mjs'), { loader: 'ts', target: 'node26' });
  writeFileSync(path.join(folder, `${name}.mjs`), code);
}

/** Writes the programs of the pages, and `use`. */
export function writePrograms(folder: string): void {
  for (const [, name, source] of [...pages.matchAll(/^\/\/ ([\w-]+)\.mts\n([^]*?)^```/gm)].reverse())
    writeProgram(folder, name!, source!);
  writeProgram(folder, 'use', USE);
}
