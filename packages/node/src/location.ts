import { existsSync } from 'node:fs';
import path from 'node:path';
import { InvalidArgumentError } from '@lolraft/raft-core';
import type { Warn } from '@lolraft/raft-core/internal';

/** `dir:PATH`, a path alone, or `s3://BUCKET/PREFIX?QUERY`. */
export type Location =
  | { readonly type: 'dir' | 'path'; readonly path: string }
  | { readonly type: 's3'; readonly bucket: string; readonly prefix: string; readonly query: string | undefined };

const BUCKET = /^s3:\/\/([^/?@\s]+)(?:\/([^?]*))?(?:\?(.*))?$/;
/** A scheme, an ARN, or a host as for scp. One letter is a drive of Windows, and `12:00` is a time in a name. */
const PREFIX = /^[^/\\:]{2,}:(?!(?<=\d\d:)\d\d(?!\d))/;

/**
 * Reads where data is stored. Errors quote only the prefix, because the rest may have credentials by mistake.
 * @param name Names the value in errors.
 * @throws {InvalidArgumentError} also for an unknown prefix, unless a local file or folder has that name.
 */
export function parseLocation(text: string, name: string, expected = 'a path or s3://BUCKET/PREFIX'): Location {
  const fail = (cause: string): never => {
    throw new InvalidArgumentError(`${name} must be ${expected}: ${cause}`);
  };
  if (text === '' || text === 'dir:') fail('it is empty');
  if (text.startsWith('dir:')) return { type: 'dir', path: text.slice('dir:'.length) };
  const [, bucket, prefix = '', query] = BUCKET.exec(text) ?? [];
  if (bucket !== undefined) return { type: 's3', bucket, prefix, query };
  if (text.startsWith('s3://')) fail('the name of a bucket must follow s3://, without credentials');
  const [scheme] = PREFIX.exec(text) ?? [];
  if (scheme === undefined || (!text.includes('://') && existsSync(text))) return { type: 'path', path: text };
  return fail(
    scheme === 's3:'
      ? 'two slashes must follow s3:'
      : `the prefix ${JSON.stringify(scheme)} is unknown. Mount a remote folder, or begin a local name with ./`,
  );
}

/** For an option that takes only a local path: warns if its value looks like anything else. */
export function warnIfNotLocal(text: string, name: string, warn: Warn): void {
  if (PREFIX.test(text) || /^~([/\\]|$)/.test(text))
    warn(`${name} takes a local path, without a prefix or ~, so the data is in ${path.resolve(text)}`);
}
