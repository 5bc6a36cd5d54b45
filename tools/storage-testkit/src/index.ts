export { endChildren, ended, nextMessage, startChild } from './child.js';
export { temporaryFolder } from './folder.js';
export { runProgram } from './programs.js';
export { A, AB, bootstrapWrite, dump, entries, N1, N2, snapshotAt } from './sample.js';
export { filesWith } from './search.js';
export { mountSmallDisk } from './small-disk.js';
export { canTrace, syncedDuring, trace } from './trace.js';
export { Workload } from './workload.js';
