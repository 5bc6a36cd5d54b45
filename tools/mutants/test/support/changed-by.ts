import { readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { applyEdit, type Mutant } from '../../src/mutant.js';

export const REPO = fileURLToPath(new URL('../../../../../', import.meta.url));

/** The texts of the files that a mutant changes, by absolute path. */
export function changedBy(mutant: Mutant): Map<string, string> {
  const texts = new Map<string, string>();
  for (const edit of mutant.edits) {
    const file = path.join(REPO, edit.file);
    const before = texts.get(file) ?? readFileSync(file, 'utf8');
    texts.set(file, applyEdit(before, edit, mutant.name));
  }
  return texts;
}
