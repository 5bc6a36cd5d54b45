// Serves the metrics of a host to clients.
export { MetricsService, type MetricsServiceOptions } from './metrics-service.js';
export { METRICS_PROTO } from '../protocol/service.js';

// For lol's own packages, tools and tests.
/** @internal */
export { METRICS_METHODS, METRICS_SERVICE } from '../protocol/service.js';
/** @internal */
export * from '../protocol/limits.js';
