import { createTRPCClient, createWSClient, retryLink, routerType, wsLink } from '@trpc/client';
import type { Login } from '../src/login.ts';
import type { api } from '../src/router.ts';

export const pause = () => new Promise((resolve) => setTimeout(resolve, 2_000));
const fetchLogin = async () => (await (await fetch('/login')).json()) as Login | null;
const awaitLogin = (): Promise<Login | null> => fetchLogin().catch(() => pause().then(awaitLogin));
export const login = await awaitLogin();
// Tabs share the cookie. Each login and logout loads a page, which tells the other tabs.
const tabs = new BroadcastChannel('login');
tabs.addEventListener('message', ({ data }) => data === login?.id || location.reload());
tabs.postMessage(login?.id);
const client = createWSClient({
  url: `${location.origin.replace('http', 'ws')}/trpc/${login?.id}`,
  lazy: { enabled: !login, closeMs: 0 }, // The login form needs no socket.
  retryDelayMs: () => 1_000,
  keepAlive: { enabled: true, pongTimeoutMs: 5_000 },
  onClose: (close) => close?.code === 4401 && location.reload(),
});
// An error without data means that the connection broke. The repeated call has the same input, and so the same key.
const retry = retryLink<typeof api>({ retry: ({ error }) => error.data?.retry ?? true, retryDelayMs: () => 500 });
export const trpc = createTRPCClient({ router: routerType<typeof api>(), links: [retry, wsLink({ client })] });
