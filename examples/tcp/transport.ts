// A custom transport over plain TCP. It only opens and accepts channels: transport-kit does the rest.
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import { UnavailableError } from '@lolraft/raft-core';
import { Admission, FrameClientTransport, FrameTransport, invalidAddress } from '@lolraft/transport-kit';
import type { CarrierListener, Channel, ListenerContext, Opening, OpeningEvents } from '@lolraft/transport-kit';
import type { FrameTransportOptions } from '@lolraft/transport-kit';
import { TcpChannel } from './channel.js';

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

export const tcpTransport = (options: FrameTransportOptions): FrameTransport =>
  new FrameTransport(
    ({ maxFrameBytes }) => ({
      plain: 'tcp',
      secure: 'tcps',
      reload: () => undefined,
      checkAddress: (address) => void parse(address),
      open: (address, _dialler, events) => open(address, maxFrameBytes, events),
      listener: (context) => new TcpListener(context),
    }),
    options,
  );

export const tcpClientTransport = (): FrameClientTransport =>
  new FrameClientTransport({
    checkAddress: (address) => void parse(address),
    open: (address, { maxFrameBytes }, events) => open(address, maxFrameBytes, events),
  });
