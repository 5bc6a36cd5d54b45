import { checkTls, NodeSecurity, type PortFiles } from '@lolraft/node/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { readPemFile } from '../client/input/text-file.js';
import type { Settings } from '../settings/settings.js';

/** Takes only these settings: an app's own may have any name. @throws {RaftError} as `NodeSecurity` does. */
export function readSecrets(settings: Settings, port?: PortFiles): NodeSecurity {
  const { tlsCert, tlsKey, tlsCa, tlsRequire, tlsNodeName, accessFile } = settings;
  return new NodeSecurity({ ...port, tlsCert, tlsKey, tlsCa, tlsRequire, tlsNodeName, accessFile });
}

/**
 * Reads the TLS and access files, including files that the node would not need.
 * @throws {InvalidArgumentError} that names the setting whose file cannot be used.
 */
export function checkFiles(settings: Settings, port?: PortFiles): void {
  const garbled = Object.entries(settings).find(([, value]) => JSON.stringify([value]).includes('\uFFFD'));
  if (garbled !== undefined)
    throw new InvalidArgumentError(
      `${garbled[0]} has characters that are not UTF-8: save the configuration file as UTF-8`,
    );
  readSecrets(settings, port);
  if (settings.tlsCa !== undefined) checkTls('tlsCa', { ca: readPemFile(settings.tlsCa, 'tlsCa') });
}
