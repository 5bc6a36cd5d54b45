import path from 'node:path';
import { processGraph } from '../flame/call-tree.js';
import { writeFlamePage } from '../flame/write-page.js';
import { makeProfileFolder, readProfile } from '../profile/files.js';
import { print } from './output.js';

/** Draws existing .cpuprofile files, each as one process of the page. */
export async function flame(files: readonly string[], folder: string): Promise<void> {
  const processes = files.map((file) => processGraph(file, readProfile(file)));
  makeProfileFolder(folder);
  const title = files.length === 1 ? path.basename(files.join()) : `${files.length} profiles`;
  print(`Flame graph: ${await writeFlamePage(folder, { title, runs: [{ name: title, summary: '', processes }] })}`);
}
