export { listenAddress, localUrl, type ListenAddress } from './http/address.js';
export { HttpError, jsonAnswer, type HttpAnswer, type HttpMethod, type HttpRequest, type Route } from './http/route.js';
export {
  answerAppCall,
  json,
  refuseAppCall,
  type AppCallOptions,
  type AppRequest,
  type FailureBody,
  type JsonAnswer,
} from './http/app-call.js';
export type { RawHttpRequest, RawHttpResponse } from './http/responder.js';
export { HttpServer, type HttpServerOptions } from './http/server.js';
export type { HttpTls, Pem } from './http/tls.js';
export { askHealth, type AskHealth, type AskTls } from './health/ask.js';
export type { Barrier } from './health/catch-up.js';
export { checkReport, isPassed, type Check, type CheckResult } from './health/check.js';
export { Health, type HealthOptions } from './health/health.js';
export type { Placement } from './health/placement.js';
export { healthRoutes } from './health/routes.js';
