import { mutantsOf, type Mutant } from '../../mutant.js';

const folder = mutantsOf('packages/snapshot-fs/src');
const bucket = mutantsOf('packages/snapshot-s3/src');
const PRIVATE = 'a backup is never readable by everybody';

/** Faults of the archives in a folder and in a bucket. */
export const ARCHIVES: readonly Mutant[] = [
  folder('a-shared-backup-is-readable-by-everybody', PRIVATE, 'group-access', '0o600 | (bits', '0o604 | (bits'),
  folder('an-ordinary-folder-is-shared-with-its-group', PRIVATE, 'group-access', '((bits >> 3) & ~mode)', 'bits'),
  bucket(
    'an-empty-response-confirms-an-upload',
    'Archive.put is durable',
    'bucket',
    'return ETag !== undefined;',
    "return ETag !== '';",
  ),
];
