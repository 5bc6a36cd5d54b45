import type { RaftStorage } from '@lolraft/raft-core';

/** The storage that a suite tests. */
export interface Subject {
  /** Opens a store that does nothing in the background. By default, it has no reserve. */
  open(
    directory: string,
    options?: { reserveBytes?: number },
  ): Promise<RaftStorage & Required<Pick<RaftStorage, 'checkSpace'>>>;
  /** The path of a module that calls `runProgram`. */
  readonly program: string;
}
