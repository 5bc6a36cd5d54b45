// A plain call: the state has nothing but the field that the command changes.
import { type DeclaredClient, defineApp } from 'lolraft';

export const app = defineApp({
  name: 'counter',
  state: () => ({ count: 0 }),
  commands: { increment: (state) => ++state.count },
});

export const request = (client: DeclaredClient<typeof app>): Promise<number> => client.commands.increment();
