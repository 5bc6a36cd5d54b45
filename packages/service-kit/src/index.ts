export {
  listenAddress,
  localUrl,
  type ListenAddress,
  HttpError,
  jsonAnswer,
  type HttpAnswer,
  type HttpMethod,
  type HttpRequest,
  type Route,
  answerAppCall,
  json,
  refuseAppCall,
  type AppCallOptions,
  type AppRequest,
  type FailureBody,
  type JsonAnswer,
  HttpServer,
  type HttpServerOptions,
  type HttpTls,
  type Pem,
  askHealth,
  type AskHealth,
  type AskTls,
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
} from '@lolraft/health-kit';
export { MetricsPage } from './metrics/metrics-page.js';
export { createLog, LOG_LEVELS, type LogLevel, type LogOptions } from './log/logger.js';
export { HOST_LINES, type HostLine } from './log/host-lines.js';
export { logHost } from './log/log-host.js';
export { switchLevelOnSignal } from './log/level-switch.js';
export { drainHost } from './process/drain.js';
export { supervise, type End, type Supervised, type SuperviseOptions } from './process/supervise.js';
