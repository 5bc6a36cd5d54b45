export {
  listenAddress,
  localUrl,
  type ListenAddress,
  HttpError,
  jsonHttpResponse,
  type HttpResponse,
  type HttpMethod,
  type HttpRequest,
  type Route,
  handleAppCall,
  json,
  refuseAppCall,
  type AppCallOptions,
  type AppRequest,
  type FailureBody,
  type JsonResponse,
  HttpServer,
  type HttpServerOptions,
  type HttpTls,
  type Pem,
  probeHealth,
  type HealthProbeOptions,
  type HealthProbeTls,
  type Barrier,
  type RawHttpRequest,
  type RawHttpResponse,
  checkReport,
  type Check,
  type CheckResult,
  Health,
  type HealthOptions,
  healthRoutes,
  type Placement,
  StatusPage,
  groupStatusSource,
} from '@lolraft/health-kit';
export { MetricsPage } from './metrics/metrics-page.js';
export { createLog, LOG_LEVELS, type LogLevel, type LogOptions } from './log/logger.js';
export { HOST_LINES, type HostLine } from './log/host-lines.js';
export { logHost } from './log/log-host.js';
export { switchLevelOnSignal } from './log/level-switch.js';
export { drainHost } from './process/drain.js';
export { supervise, type End, type Supervised, type SuperviseOptions } from './process/supervise.js';

// Former names.
export {
  /** @deprecated Use `probeHealth`. */
  probeHealth as askHealth,
  /** @deprecated Use `HealthProbeOptions`. */
  type HealthProbeOptions as AskHealth,
  /** @deprecated Use `HealthProbeTls`. */
  type HealthProbeTls as AskTls,
  /** @deprecated Use `handleAppCall`. */
  handleAppCall as answerAppCall,
  /** @deprecated Use `JsonResponse`. */
  type JsonResponse as JsonAnswer,
  /** @deprecated Use `HttpResponse`. */
  type HttpResponse as HttpAnswer,
  /** @deprecated Use `jsonHttpResponse`. */
  jsonHttpResponse as jsonAnswer,
} from '@lolraft/health-kit';
