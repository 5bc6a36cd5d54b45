// A row for each watch. Each process counts the runs of the watched query.
import { type DeclaredClient, defineApp, Table } from 'lolraft';

let runs = 0;

export const app = defineApp({
  name: 'rooms',
  state: () => ({ posts: new Table<number, number>() }),
  commands: { post: ({ posts }, room: number) => void posts.set(room, (posts.get(room) ?? 0) + 1) },
  queries: {
    posts({ posts }, room: number) {
      runs++;
      return posts.get(room) ?? 0;
    },
    runs: () => ({ pid: process.pid, runs }),
  },
});

export const request = (client: DeclaredClient<typeof app>, room: number): Promise<void> => client.commands.post(room);
