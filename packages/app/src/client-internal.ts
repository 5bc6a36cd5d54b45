// The values that `lolraft/client` needs, without the code of a node. Only for other packages of lol, and not stable.
export { DeclaredClient } from './client/declared-client.js';
export { defineApp, isDeclaredApp } from './define-app.js';
export { PermanentError, RetryAfterError } from './handler-errors.js';
export { effect } from './schema.js';
export { Table } from './state/table.js';
