export { endChildren, ended, nextMessage, startChild } from './child.js';
export { temporaryFolder } from './folder.js';
export { A, AB, bootstrapWrite, dump, entries, N1, N2, snapshotAt } from './sample.js';
export { mountSmallDisk } from './small-disk.js';
export { Workload } from './workload.js';
