// For raftctl, which loads this module only for an export. This API is not stable.
export { exportApp } from './plain/export-file.js';
export { hostStandIn } from './plain/stand-in.js';
