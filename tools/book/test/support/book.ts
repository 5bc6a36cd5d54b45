import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { ROOT } from '../../src/repository.js';
import { serveSite, type SiteServer } from '../../src/site/serve.js';

let built: Promise<string> | undefined;

async function build(): Promise<string> {
  const folder = mkdtempSync(path.join(tmpdir(), 'lol-book-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  await promisify(execFile)('npm', ['run', 'book', '--', '--build', folder], { cwd: ROOT });
  return folder;
}

/** Serves the book for the enclosing `describe`. It is built once, unless `LOL_BOOK` names a built one. */
export function useBook(): { url(path: string): string; folder(): string } {
  let server: SiteServer | undefined;
  let folder = '';
  before(async function () {
    this.timeout(1_800_000);
    folder = process.env['LOL_BOOK'] ?? (await (built ??= build()));
    server = await serveSite(folder, 0);
  });
  after(() => server?.close());
  return { url: (page) => new URL(page, server?.url).href, folder: () => folder };
}
