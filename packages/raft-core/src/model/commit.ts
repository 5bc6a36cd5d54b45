/** Empty if it is not known. The build writes it into the compiled file, so that a new commit recompiles nothing. */
export const COMMIT: string = '';
