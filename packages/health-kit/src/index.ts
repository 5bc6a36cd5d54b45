export { listenAddress, localUrl, type ListenAddress } from './http/address.js';
export {
  HttpError,
  jsonHttpResponse,
  type HttpResponse,
  type HttpMethod,
  type HttpRequest,
  type Route,
} from './http/route.js';
export {
  handleAppCall,
  json,
  refuseAppCall,
  type AppCallOptions,
  type AppRequest,
  type FailureBody,
  type JsonResponse,
} from './http/app-call.js';
export type { RawHttpRequest, RawHttpResponse } from './http/responder.js';
export { HttpServer, type HttpServerOptions } from './http/server.js';
export type { HttpTls, Pem } from './http/tls.js';
export { probeHealth, type HealthProbeOptions, type HealthProbeTls } from './health/probe.js';
export type { Barrier } from './health/catch-up.js';
export { checkReport, isPassed, type Check, type CheckResult } from './health/check.js';
export { Health, type HealthOptions } from './health/health.js';
export type { Placement } from './health/placement.js';
export { healthRoutes } from './health/routes.js';
