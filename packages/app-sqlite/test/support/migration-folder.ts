import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** Writes migrations by name, in the layout of a version of drizzle-kit. `drizzle.release.ts` runs the real ones. */
export function writeMigrations(
  folder: string,
  files: Readonly<Record<string, string>>,
  layout: '0.31' | '1.0' = '0.31',
  save = (text: string): string => text,
): string {
  const write = (name: string, text: string): void => {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), save(text));
  };
  for (const [name, sql] of Object.entries(files))
    write(layout === '1.0' ? `${name}/migration.sql` : `${name}.sql`, sql);
  const entries = Object.keys(files).map((tag) => ({ tag }));
  if (layout === '0.31') write('meta/_journal.json', JSON.stringify({ entries }, undefined, 2));
  return folder;
}
