import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));

const SOURCE_FOLDERS = new Set(['docs', 'packages', 'apps', 'tools', 'examples', 'deploy', 'starter']);
const IGNORED = /^(\..*|node_modules|dist|reports|coverage|__pycache__|.*\.log)$/;

/** The source files of a checkout. All paths are relative to its root, with forward slashes. */
export class Repository {
  readonly root: string;
  readonly files: readonly string[];

  constructor(root: string = ROOT) {
    this.root = root;
    this.files = this.#walk('').sort();
  }

  /** The text of a file, without a BOM and with LF line endings. */
  read(file: string): string {
    return new TextDecoder().decode(readFileSync(path.join(this.root, file))).replaceAll('\r\n', '\n');
  }

  filesIn(folder: string): string[] {
    return this.files.filter((file) => file.startsWith(`${folder}/`));
  }

  #walk(folder: string): string[] {
    return readdirSync(path.join(this.root, folder), { withFileTypes: true }).flatMap((entry) => {
      const file = path.posix.join(folder, entry.name);
      if (IGNORED.test(entry.name)) return [];
      if (entry.isFile()) return [file];
      return entry.isDirectory() && (folder !== '' || SOURCE_FOLDERS.has(file)) ? this.#walk(file) : [];
    });
  }
}
