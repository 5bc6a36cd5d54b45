import { CorruptionError } from './errors.js';
import { because, withReason } from './reason.js';

/**
 * Recovery instructions for a damaged or lost data directory, with the warning first.
 * @param node The id of the directory's node, if known.
 */
export function damageAdvice(node = 'ID'): string {
  return withReason(
    'If more than one node is damaged or has lost its directory, remove nothing. If it is this one alone: move the ' +
      `directory away, renew ${node} by a membership change, and meanwhile let it join with an empty directory. ` +
      'Do not start it with what is left, nor with an older copy: both may break promises that it has made',
    'DAMAGED_DIRECTORY',
    node,
  );
}

/** Part of a data directory is damaged or missing. The message has recovery instructions. */
export class DamagedDirectoryError extends CorruptionError {
  /** Describes the damage, as a sentence without a full stop. */
  readonly what: string;

  constructor(what: string, cause?: unknown, node?: string) {
    super(`${what}. ${damageAdvice(node)}`, cause);
    this.what = what;
    because('DAMAGED_DIRECTORY', this, { node });
  }

  /** A copy of this error whose instructions name `node`. */
  of(node: string): DamagedDirectoryError {
    return new DamagedDirectoryError(this.what, this.cause, node);
  }
}
