// Preloaded into a node as `redirect-dials.js?7001=8001`, it makes the node dial port 8001 in place of 7001. So each
// pair of nodes can have its own proxy.
import { Socket } from 'node:net';

const ports = new URL(import.meta.url).searchParams;

// oxlint-disable-next-line typescript/unbound-method -- The proxy passes the socket on as `this`.
Socket.prototype.connect = new Proxy(Socket.prototype.connect, {
  apply(connect, socket, args: unknown[]): unknown {
    const [options] = args.flat();
    if (typeof options === 'object' && options !== null && 'port' in options)
      options.port = ports.get(String(options.port)) ?? options.port;
    return Reflect.apply(connect, socket, args);
  },
});
