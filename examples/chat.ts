// A chat in browser tabs. Open http://127.0.0.1:8001, 8002 and 8003: they show the same, and go on if a node ends.
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { defineApp, start, Table } from 'lolraft';

const KEPT_LINES = 100;

const chat = defineApp({
  name: 'chat',
  state: () => ({ count: 0, lines: new Table<number, string>() }),
  commands: {
    say(state, line: string) {
      state.lines.set(++state.count, line);
      state.lines.delete(state.count - KEPT_LINES);
    },
  },
  queries: { lines: (state) => [...state.lines.values()] },
});

const PAGE = `<!doctype html>
<meta charset="utf-8"><title>Chat</title>
<pre id="lines"></pre>
<form><input name="line" autofocus autocomplete="off" maxlength="500"> <button>Say</button></form>
<script type="module">
  const form = document.querySelector('form');
  form.onsubmit = (event) => {
    event.preventDefault();
    fetch('/lines', { method: 'POST', body: form.line.value });
    form.reset();
  };
  new EventSource('/lines').onmessage = ({ data }) => {
    document.querySelector('#lines').textContent = JSON.parse(data).join('\\n');
  };
</script>`;

const id = process.argv[2] ?? 'n1';
const members = { n1: 'ws://127.0.0.1:7001', n2: 'ws://127.0.0.1:7002', n3: 'ws://127.0.0.1:7003' };
const ports: Readonly<Record<string, number>> = { n1: 8001, n2: 8002, n3: 8003 };
const node = await start({ id, members, app: chat });

async function* events(signal: AbortSignal): AsyncGenerator<string> {
  for await (const lines of node.watch.lines(undefined, { signal })) yield `data: ${JSON.stringify(lines)}\n\n`;
}

async function respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
  if (request.url !== '/lines') {
    response.setHeader('Content-Type', 'text/html').end(PAGE);
  } else if (request.method === 'POST') {
    await node.commands.say((await text(request)).slice(0, 500));
    response.writeHead(204).end();
  } else {
    const closed = new AbortController();
    response.once('close', () => closed.abort()).setHeader('Content-Type', 'text/event-stream');
    await pipeline(events(closed.signal), response);
  }
}

const server = createServer((request, response) => {
  respond(request, response).catch((error: unknown) => {
    // The browser opens a broken event stream again by itself.
    if (!response.headersSent) response.writeHead(503).end(String(error));
  });
});
server.listen(ports[id], '127.0.0.1', () => console.log(`${id}: http://127.0.0.1:${ports[id]}`));
