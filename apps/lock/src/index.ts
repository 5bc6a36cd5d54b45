export * from './machine/index.js';
export * from './service/index.js';
export type { LockSettings } from './lock-settings.js';
export { LOCK } from './node-app.js';

// Former names.
export {
  /** @deprecated Use `encodeQueryResponse`. */
  encodeQueryResponse as encodeAnswer,
  /** @deprecated Use `decodeQueryResponse`. */
  decodeQueryResponse as decodeAnswer,
} from './machine/codec/query-response-codec.js';
export type {
  /** @deprecated Use `QueryResponse`. */
  QueryResponse as Answer,
} from './machine/model/queries.js';
export type {
  /** @deprecated Use `LockHttpResponse`. */
  LockHttpResponse as LockHttpAnswer,
} from './service/http/route.js';
export type {
  /** @deprecated Use `LockServiceDeps`. */
  LockServiceDeps as LockServiceSite,
} from './service/lock-service.js';
