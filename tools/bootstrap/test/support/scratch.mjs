import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';

const SETTINGS = ['user.name=test', 'user.email=test@example.com', 'commit.gpgsign=false', 'maintenance.auto=false'];

/** A new git repository in a folder. */
export class Scratch {
  constructor(folder) {
    this.folder = folder;
    this.git('init');
  }

  git(...args) {
    const settings = SETTINGS.flatMap((each) => ['-c', each]);
    return execFileSync('git', [...settings, ...args], { cwd: this.folder, encoding: 'utf8', stdio: 'pipe' }).trim();
  }

  /** Writes these texts, by path. A text that begins with `#!` becomes a program. */
  write(files) {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(path.dirname(path.join(this.folder, name)), { recursive: true });
      writeFileSync(path.join(this.folder, name), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
    }
  }

  /** Writes the files, commits all changes, and returns the commit. */
  commit(files) {
    this.write(files);
    this.git('add', '--all');
    this.git('commit', '--no-verify', '--message', 'change');
    return this.git('rev-parse', 'HEAD');
  }
}
