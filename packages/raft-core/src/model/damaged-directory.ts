import { CorruptionError } from './errors.js';

/**
 * What to do about a data directory that is damaged or lost, beginning with what must not be done.
 * @param node Whose it is, where that is known.
 */
export function damageAdvice(node = 'ID'): string {
  return (
    'If more than one node is damaged or has lost its directory, remove nothing: ' +
    'see docs/runbooks/damaged-directory.md. ' +
    `If it is this one alone: move the directory away, run \`raftctl replace ${node}\`, and meanwhile start the node ` +
    'with an empty directory, and with `--join` and the address of another member (in an app, `join: true`). ' +
    'If the command has ended before the node is up, run it again (for a voter, with `--voter`). ' +
    'Do not start it with what is left, nor with an older copy: both may break promises that it has made.'
  );
}

/** Something of a data directory is damaged or missing; the message says what to do. */
export class DamagedDirectoryError extends CorruptionError {
  /** Damaged or missing, as a sentence without its full stop. */
  readonly what: string;

  constructor(what: string, cause?: unknown, node?: string) {
    super(`${what}. ${damageAdvice(node)}`, cause);
    this.what = what;
  }

  /** The same, with the commands for this node. */
  of(node: string): DamagedDirectoryError {
    return new DamagedDirectoryError(this.what, this.cause, node);
  }
}
