// One port serves the page, the login and one WebSocket for each page.
import { createServer } from 'node:http';
import { applyWSSHandler } from '@trpc/server/adapters/ws';
import express from 'express';
import { AppError } from 'lolraft';
import { WebSocketServer } from 'ws';
import { isOwnOrigin, login, loginOf } from './login.ts';
import { dev } from './node.ts';
import { api, isRefusal } from './router.ts';

const web = express().set('env', dev ? 'development' : 'production');
const server = createServer(web.use(login));
if (dev) {
  const vite = await import('vite');
  const watch = { awaitWriteFinish: { stabilityThreshold: 500 } }; // A restart of this server must come first.
  const options = { root: 'web', server: { middlewareMode: true, ws: { server }, watch } };
  web.use((await vite.createServer(options)).middlewares);
} else web.use(express.static('dist/web'));

const wss = new WebSocketServer({ noServer: true, maxPayload: 16_384 });
server.on('upgrade', (request, socket, head) => {
  if (dev && !request.url?.startsWith('/trpc/')) return; // Vite reloads the page through its own socket.
  // An invalid URL would make tRPC throw here, and end the process.
  const isValid = isOwnOrigin(request) && URL.canParse(request.url ?? '', `http://${request.headers.host}`);
  if (isValid) wss.handleUpgrade(request, socket, head, (ws) => wss.emit('connection', ws, request));
  else socket.destroy();
});
applyWSSHandler({
  wss,
  router: api,
  keepAlive: { enabled: true },
  onError: ({ error }) => isRefusal(error.cause) || console.error(error),
  async createContext({ req, res: ws }) {
    // A page keeps the login with which it was loaded. When that ends, the code 4401 makes it reload.
    async function checkLogin() {
      const current = await loginOf(req);
      if (current && req.url === `/trpc/${current.id}`) return current;
      ws.close(4401);
      throw new AppError('LOGGED_OUT', 'Log in again.');
    }
    const { user, exp } = await checkLogin();
    const expiry = setTimeout(() => ws.close(4401), exp * 1000 - Date.now());
    ws.on('close', () => clearTimeout(expiry));
    return { user, checkLogin };
  },
});

const { HOST = '127.0.0.1', PORT = '3000' } = process.env;
server.listen(Number(PORT), HOST, () => console.log(`Open http://${HOST}:${PORT}`));
