// Health checks and their HTTP routes.
export { Health, type HealthOptions } from './health/health.js';
export { healthRoutes } from './health/routes.js';
export type { Barrier } from './health/catch-up.js';
export type { Check, CheckResult } from './health/check.js';
export type { Placement } from './health/placement.js';

// The status page.
export { StatusPage, type StatusPageOptions } from './status-page/status-page.js';
export { groupStatusSource, type StatusCaller } from './status-page/group-source.js';

// The HTTP server.
export { HttpServer, type HttpServerOptions } from './http/server.js';
export {
  jsonHttpResponse,
  HttpError,
  type HttpResponse,
  type HttpMethod,
  type HttpRequest,
  type Route,
} from './http/route.js';
export type { HttpTls, Pem } from './http/tls.js';
export type { RawHttpRequest, RawHttpResponse } from './http/responder.js';

// Calls to an app over HTTP.
export {
  handleAppCall,
  json,
  type AppCallOptions,
  type AppRequest,
  type FailureBody,
  type JsonResponse,
} from './http/app-call.js';

// Logs, and the graceful shutdown.
export type { Log } from './log/log.js';
export { HOST_LINES, type HostLine } from './log/host-lines.js';
export { logHost } from './log/log-host.js';
export { drainHost } from './run/drain.js';
export { supervise, type End, type Supervised, type SuperviseOptions } from './run/supervise.js';
export type { BackupOptions, RestoreOptions } from './archive/options.js';
