import type { Fields } from '@lolraft/cli';
import type { AccessRole } from '@lolraft/raft-core';
import type { HttpRequest } from '@lolraft/node';
import type { HttpStore } from './http-store.js';
import type { Responses } from './responses.js';

/** The per-request context of a route handler. */
export interface RouteContext {
  readonly store: HttpStore;
  readonly respond: Responses;
  readonly query: Fields;
  readonly request: HttpRequest;
  /** Rejects unless the caller has this role too. */
  readonly requireRole: (role: AccessRole) => Promise<void>;
}
