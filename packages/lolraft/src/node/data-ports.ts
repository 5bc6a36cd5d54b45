import { isIP } from 'node:net';
import { type DataPort, FrameTransport, hostOf, parseListen } from '@lolraft/node/internal';
import { type Transport } from '@lolraft/raft-core';
import type { CheckedOptions } from './options.js';

const OPTION_NAMES = {
  tls: 'tlsCert and tlsKey',
  authority: 'tlsCa',
  policy: 'accessFile',
  insecure: 'insecure: true',
};

/**
 * The ports on which a node of `start` serves data. The port of `http` serves none.
 * @param own The result of the option `transport`. Its port is unknown unless it is made with transport-kit.
 * @throws {InvalidArgumentError}
 */
export function dataPortsOf(options: CheckedOptions, address: string, own: Transport | undefined): DataPort[] {
  if (own !== undefined) return own instanceof FrameTransport ? [reachedAt(own, address)] : [];
  const { tls, tlsCert, tlsCa, tlsRequire, access, accessFile, insecure } = options;
  return [
    {
      name: "the node's port",
      hosts: [hostOf(address), parseListen(listenOf(options, address)).host],
      tls: tlsCert === undefined ? tls : { ca: tlsCa, require: tlsRequire },
      hasPolicy: (access ?? accessFile) !== undefined,
      acceptsPeers: true,
      insecure: insecure === true,
      optionNames: OPTION_NAMES,
    },
  ];
}

function reachedAt(own: FrameTransport, address: string): DataPort {
  own.checkOwnAddress(address);
  return { ...own.dataPort, hosts: [...own.dataPort.hosts, hostOf(address)] };
}

/** Where the default transport listens. */
export function listenOf({ listen }: CheckedOptions, address: string): string {
  if (listen !== undefined) return listen;
  const { hostname, port, protocol } = new URL(address);
  const listenPort = port === '' ? (protocol === 'wss:' ? '443' : '80') : port;
  const isBindable = hostname === 'localhost' || isIP(hostOf(address)) !== 0;
  return `${isBindable ? hostname : '0.0.0.0'}:${listenPort}`;
}
