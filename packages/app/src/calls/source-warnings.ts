import type { Version } from '../define-app.js';
import { sourceHash, withClockOrRandom } from '../manifest.js';

/** Likely mistakes in code that logs calls. Only its text shows them, so they stop no node. */
export function sourceWarnings(code: Version): string[] {
  if (code.migrations !== undefined) return [];
  const warnings = repeatedMigrations(code).map(
    (part) =>
      `${part} of version ${code.app.version} has the same text as in previous, so the data is converted twice. ` +
      'If it was only copied, remove it before this version comes into force',
  );
  const commands = withClockOrRandom(code.app.commands);
  if (commands.length > 0)
    warnings.push(
      `the source of ${commands.join(', ')} reads the clock or random numbers, so a restart or a restore may give ` +
        "other results. Use now, random and uuid of the third argument in a new version, or replicate: 'changes'",
    );
  return warnings;
}

function repeatedMigrations({ migrate, migrateRows, previous }: Version): string[] {
  if (previous === undefined || !('app' in previous)) return [];
  const tables = Object.keys(migrateRows).filter((name) => isSameText(migrateRows[name], previous.migrateRows[name]));
  const isRepeated = migrate !== undefined && isSameText(migrate, previous.migrate);
  return [...tables.map((name) => `migrateRows.${name}`), ...(isRepeated ? ['migrate'] : [])];
}

function isSameText(a: unknown, b: unknown): boolean {
  return sourceHash(a) === sourceHash(b);
}
