// The app with strings, with a read of one row as its request.
import type { DeclaredClient } from 'lolraft';
import type { app } from './strings.js';

export { app } from './strings.js';

const KEY = 'key';

export const setup = (client: DeclaredClient<typeof app>): Promise<undefined> =>
  client.commands.put({ key: KEY, value: 'v'.repeat(256) });

export const request = (client: DeclaredClient<typeof app>): Promise<string | undefined> => client.queries.get(KEY);
