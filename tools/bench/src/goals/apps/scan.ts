// The realistic app, with a query that scans all customers as its request.
import type { DeclaredClient } from 'lolraft';
import type { app } from './shop.js';

export { app, setup } from './shop.js';

export const request = (client: DeclaredClient<typeof app>): Promise<number> => client.queries.countDiscounted();
