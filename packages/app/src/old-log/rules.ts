import type { NamedMigration } from '../declared-migrations.js';
import { wrongCode } from '../errors.js';
import { historyOf, RESET_HINT } from '../machine/versions.js';
import { changedFields, hasSchema, type Manifest, missingFrom } from '../manifest.js';
import { hasDatabase, SCHEMA_FIELD } from '../state/database.js';
import type { Version } from '../version.js';

const UNCHANGED_FIRST =
  'The data here has a log of calls from before lol 0.5.0. Start or restore it with the unchanged program first, and ' +
  `deploy this change once "raftctl status" no longer names that log. ${RESET_HINT}`;

/**
 * The code for a version of a log of calls.
 * @param migrations the named ones that the functions of `latest` expect. They can run only in a log of changes.
 * @throws {AppError} `WRONG_CODE`
 */
export function rulesOfCalls(
  latest: Version,
  migrations: readonly NamedMigration[],
  inForce: Manifest,
  unused: readonly string[],
): Version {
  const { name, version } = inForce;
  const code = latest.manifest;
  if (version > code.version)
    throw wrongCode(
      `the cluster runs version ${version} of ${name}, and this code is version ${code.version}: ` +
        `deploy version ${version} or newer`,
    );
  const rules = historyOf(latest).find(({ manifest }) => manifest.version === version);
  if (rules === undefined)
    throw wrongCode(
      `the data needs the rules of version ${version} of ${name}, ` +
        `and this code has only version ${code.version}: pass the declaration of version ${version} as previous`,
    );
  const lacking = missingFrom([...rules.manifest.commands, ...unused], inForce.commands);
  if (lacking.length > 0)
    throw wrongCode(
      `version ${version} of ${name} has the commands ${lacking.join(', ')}, and this code lacks them. ` +
        UNCHANGED_FIRST,
    );
  const changed = changedFields(inForce, rules.manifest);
  if (changed.length > 0) {
    const fingerprint = hasSchema(inForce) ? inForce.fields[0]?.slice(SCHEMA_FIELD.length) : undefined;
    const { app } = rules;
    const cause = fingerprint && hasDatabase(app) ? app.state.database.explainChange(fingerprint) : undefined;
    const what = `${changed.join(', ')}${cause === undefined ? '' : `, because ${cause}`}`;
    throw wrongCode(`the state of version ${version} of ${name} has changed in ${what}. ${UNCHANGED_FIRST}`);
  }
  // The migrations of a database are part of its schema.
  const [added] = hasDatabase(latest.app) ? [] : migrations;
  if (added !== undefined) throw wrongCode(`this code adds the migration ${added.name} to ${name}. ${UNCHANGED_FIRST}`);
  return rules;
}
