/** @deprecated Import `@lolraft/node`. */
export * from '@lolraft/node';
/** @deprecated Import `@lolraft/node/pino`. */
export * from '@lolraft/node/pino';
/** @deprecated Import `@lolraft/node/prometheus`. */
export * from '@lolraft/node/prometheus';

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
} from '@lolraft/node';
