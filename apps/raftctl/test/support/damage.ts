import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { StorageName } from '@lolraft/data-directory';

/** Ways to damage the files of one storage. */
interface Damage {
  /** Corrupts the first byte of these words in every entry, without fixing checksums, as a bad disk would. */
  change(directory: string, words: readonly string[]): Promise<void>;
  /** What `log verify` says of that, beside the entries. */
  readonly changed: RegExp;
  /** Truncates the log at or before this word. */
  cutEnd(directory: string, word: string): Promise<void>;
  /** What `recover` says of that. */
  readonly refused: RegExp;
  /** Whether the last index is still known after the truncation. */
  readonly knowsEnd: boolean;
}

async function changeFiles(folder: string, ending: string, words: readonly string[]): Promise<void> {
  for (const name of (await readdir(folder)).filter((each) => each.endsWith(ending))) {
    const file = path.join(folder, name);
    const content = await readFile(file);
    for (const word of words) {
      const at = content.indexOf(word);
      if (at !== -1) content.write(word.charAt(0).toUpperCase(), at);
    }
    await writeFile(file, content);
  }
}

export const DAMAGES: Readonly<Record<StorageName, Damage>> = {
  rocksdb: {
    change: (directory, words) => changeFiles(path.join(directory, 'db'), '.sst', words),
    changed: /wrong: .*\.sst/,
    async cutEnd(directory) {
      const database = path.join(directory, 'db');
      for (const name of await readdir(database)) if (name.endsWith('.log')) await rm(path.join(database, name));
    },
    refused: /has lost what it acknowledged.*Do not remove any directory.*--damaged/,
    knowsEnd: true,
  },
  wal: {
    change: (directory, words) => changeFiles(path.join(directory, 'log'), '.log', words),
    changed: /wrong: .*\.log is damaged at byte/,
    async cutEnd(directory, word) {
      const log = path.join(directory, 'log');
      const file = path.join(log, (await readdir(log)).sort().at(-1) ?? '');
      const content = await readFile(file);
      await writeFile(file, content.subarray(0, content.indexOf(word)));
    },
    refused: /that was acknowledged is damaged or missing.*Do not remove any directory.*--damaged/,
    knowsEnd: false,
  },
};
