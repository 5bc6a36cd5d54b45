import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';

/** An error that the user can fix. Its message says what happened and what to do. */
export class LocalFailure extends Error {
  constructor(message: string, options?: ErrorOptions) {
    warnOfUnknownOptions('LocalFailure', options, { cause: true });
    super(message, options);
    this.name = 'LocalFailure';
  }
}
