import { it } from 'mocha';

/** The binding for the tests of faults that SQLite itself prevents from 3.55 on. */
export const OLDER_BINDING = 'node:sqlite';
export const itBefore355 = Number(process.versions['sqlite']?.split('.')[1]) < 55 ? it : it.skip;
