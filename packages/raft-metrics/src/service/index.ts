// Serves the metrics of a host to clients.
export { MetricsService, type MetricsServiceOptions } from './metrics-service.js';
export { METRICS_PROTO } from '../protocol/service.js';
