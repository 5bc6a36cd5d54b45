// Serves the metrics of a host to clients.
export { MetricsService, type MetricsServiceOptions } from './metrics-service.js';
export { METRICS_PROTO } from '../protocol/service.js';

// For lol's own packages, tools and tests.
/** @internal */
export { METRICS_METHODS, METRICS_SERVICE } from '../protocol/service.js';
/** @internal */
export {
  MIN_INTERVAL,
  MAX_INTERVAL,
  DEFAULT_INTERVAL,
  MAX_PREFIXES,
  MAX_GROUPS,
  MAX_PREFIX,
  MAX_SERIES,
} from '../protocol/limits.js';
