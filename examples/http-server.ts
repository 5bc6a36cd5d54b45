// lol inside a server that is there already: it counts visits, and decides itself when it ends.
//   curl -X POST http://127.0.0.1:8001/visits/home
import { createServer } from 'node:http';
import { defineApp, start, Table } from 'lolraft';

const visits = defineApp({
  name: 'visits',
  state: () => ({ pages: new Table<string, number>() }),
  commands: {
    count({ pages }, page: string) {
      const count = (pages.get(page) ?? 0) + 1;
      pages.set(page, count);
      return count;
    },
  },
  queries: { all: ({ pages }) => [...pages.entries({ limit: 1_000 })] },
});

// One node to begin with. More are added while it runs, by `raftctl add`.
const node = await start({ id: 'n1', members: { n1: 'ws://127.0.0.1:7001' }, app: visits });

const server = createServer((request, response) => {
  const [, resource, page = ''] = (request.url ?? '').split('/');
  if (resource !== 'visits') {
    response.writeHead(404).end();
    return;
  }
  const result = request.method === 'POST' ? node.commands.count(page) : node.queries.all().then(Object.fromEntries);
  result.then(
    (value) => response.setHeader('Content-Type', 'application/json').end(`${JSON.stringify(value)}\n`),
    (error: unknown) => response.writeHead(503).end(`${String(error)}\n`),
  );
});
server.listen(8001, '127.0.0.1', () => console.log('http://127.0.0.1:8001/visits'));

for (const signal of ['SIGINT', 'SIGTERM'] as const)
  process.once(signal, () => {
    // The requests that are under way still need the node.
    server.close(() => void node.close().then(() => console.log('closed')));
    server.closeIdleConnections();
  });
