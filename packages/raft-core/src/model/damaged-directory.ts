import { CorruptionError } from './errors.js';

/**
 * Recovery instructions for a damaged or lost data directory, with the warning first.
 * @param node The id of the directory's node, if known.
 */
export function damageAdvice(node = 'ID'): string {
  return (
    'If more than one node is damaged or has lost its directory, remove nothing: ' +
    'see docs/runbooks/damaged-directory.md. ' +
    `If it is this one alone: move the directory away, run \`raftctl renew ${node}\`, and meanwhile start the node ` +
    'with an empty directory, and with `--join` and the address of another member (in an app, `join: true`). ' +
    'If the command has ended before the node is up, run it again (for a voter, with `--voter`). ' +
    'Do not start it with what is left, nor with an older copy: both may break promises that it has made.'
  );
}

/** Part of a data directory is damaged or missing. The message has recovery instructions. */
export class DamagedDirectoryError extends CorruptionError {
  /** Describes the damage, as a sentence without a full stop. */
  readonly what: string;

  constructor(what: string, cause?: unknown, node?: string) {
    super(`${what}. ${damageAdvice(node)}`, cause);
    this.what = what;
  }

  /** A copy of this error whose instructions name `node`. */
  of(node: string): DamagedDirectoryError {
    return new DamagedDirectoryError(this.what, this.cause, node);
  }
}
