// For other packages of lol only. Nothing here is promised to stay.
export { isDeclaredApp } from './define-app.js';
export { Replica, type ReplicaOptions } from './host/replica.js';
export { Workers } from './host/workers.js';
