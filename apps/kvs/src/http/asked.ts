import type { Fields } from '@lolraft/cli-kit';
import type { AccessRole } from '@lolraft/raft-core';
import type { HttpRequest } from '@lolraft/service-kit';
import type { HttpStore } from './http-store.js';
import type { Responses } from './responses.js';

/** What a route has of its request. */
export interface Asked {
  readonly store: HttpStore;
  readonly respond: Responses;
  readonly query: Fields;
  readonly request: HttpRequest;
  /** Has the caller refused unless it has this role too. */
  readonly needs: (role: AccessRole) => Promise<void>;
}
