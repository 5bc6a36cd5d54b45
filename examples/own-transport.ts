// A custom transport over plain TCP. transport-kit provides the handshake, queues, calls and limits, so the transport
// only provides channels (tcp/channel.ts). The program runs the conformance suite against it.
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import { UnavailableError } from '@lolraft/raft-core';
import { transportConformance, type TransportSettings } from '@lolraft/raft-testkit';
import { Admission, FrameClientTransport, FrameTransport, invalidAddress } from '@lolraft/transport-kit';
import type { CarrierListener, Channel, ListenerContext, Opening, OpeningEvents } from '@lolraft/transport-kit';
import { TcpChannel } from './tcp/channel.js';

function parse(address: string): { host: string; port: number } {
  const [, host = '', port = ''] = /^tcp:\/\/([^:/]+):(\d+)$/.exec(address) ?? [];
  if (host === '') throw invalidAddress(address, ['tcp', 'tcps']);
  return { host, port: Number(port) };
}

function open(address: string, maxFrameBytes: number, events: OpeningEvents): Opening {
  const socket = connect(parse(address));
  const onError = (error: Error): void => events.onFailed(error.message, error);
  socket.once('error', onError);
  socket.once('connect', () => {
    socket.off('error', onError);
    events.onOpen(new TcpChannel(socket, maxFrameBytes));
  });
  return {
    ended: new Promise((resolve) => socket.once('close', () => resolve())),
    terminate: () => void socket.destroy(),
  };
}

class TcpListener implements CarrierListener {
  readonly #context: ListenerContext;
  readonly #admission: Admission;
  readonly #server: Server;

  constructor(context: ListenerContext) {
    this.#context = context;
    this.#admission = new Admission({ ...context.limits, handshakeTimeout: context.timings.handshakeTimeout });
    this.#server = createServer((socket) => {
      this.#admission.arrive(socket, context.now())?.destroy();
      context.onOpen(new TcpChannel(socket, context.limits.maxFrameBytes));
    });
  }

  async listen(): Promise<number> {
    const { host, port } = this.#context.listen;
    await once(this.#server.listen(port, host), 'listening').catch((error: unknown) => {
      throw new UnavailableError(`cannot listen on ${host}:${port}`, 'not_applied', error);
    });
    return (this.#server.address() as AddressInfo).port;
  }

  admit = (channel: Channel, as: 'client' | 'peer') =>
    channel instanceof TcpChannel ? this.#admission.admit(channel.socket, as) : undefined;
  tick = () => this.#admission.expire(this.#context.now(), (socket) => socket.destroy());
  reload = () => undefined;
  destroyAll = () => this.#admission.destroyAll();
  close = () =>
    new Promise<void>((resolve) => {
      this.#server.close(() => resolve());
      this.#admission.destroyPending();
    });
}

const create = ({ address, maxQueuedMessages, maxQueuedBytes }: TransportSettings = {}) =>
  new FrameTransport(
    ({ maxFrameBytes }) => ({
      plain: 'tcp',
      secure: 'tcps',
      reload: () => undefined,
      checkAddress: (each) => void parse(each),
      open: (each, _dialler, events) => open(each, maxFrameBytes, events),
      listener: (context) => new TcpListener(context),
    }),
    {
      ...(address !== undefined && { listen: parse(address) }),
      // A short idle timeout, so that the suite can wait for unused connections to close.
      timings: { idleTimeout: 100 },
      limits: {
        ...(maxQueuedMessages !== undefined && { maxQueuedMessages }),
        ...(maxQueuedBytes !== undefined && { maxQueuedBytes, maxQueuedBackgroundBytes: maxQueuedBytes }),
      },
    },
  );
const createClient = () =>
  new FrameClientTransport({
    checkAddress: (address) => void parse(address),
    open: (address, { maxFrameBytes }, events) => open(address, maxFrameBytes, events),
  });

for (const { title, cases } of transportConformance({ create, createClient, duplex: true }))
  for (const each of cases) await each.run().then(() => console.log(`ok: ${title}: ${each.title}`));
