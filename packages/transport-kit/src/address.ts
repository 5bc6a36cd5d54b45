import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';

export interface ListenAddress {
  /** A host name or IP address; `0.0.0.0` and `::` mean every interface. */
  readonly host: string;
  /** The TCP port. 0 takes a free one. */
  readonly port: number;
}

const LOOPBACK = '127.0.0.1';
const EVERY_INTERFACE = new Set(['0.0.0.0', '::', '']);

/**
 * Parses `host:port`, `[v6]:port`, a bare port, or `{ host, port }`. The default host is loopback.
 * @throws {InvalidArgumentError}
 */
export function parseListen(
  listen: string | number | { readonly host?: string; readonly port: number },
): ListenAddress {
  if (typeof listen === 'object') return checkListen(listen.host ?? LOOPBACK, listen.port, JSON.stringify(listen));
  if (typeof listen === 'number') return checkListen(LOOPBACK, listen, String(listen));
  const match = /^(?:(?:\[([0-9A-Fa-f:.%]+)\]|([^:[\]/\s]+)):)?(\d{1,5})$/.exec(listen);
  if (match === null) {
    throw new InvalidArgumentError(
      `listen ${JSON.stringify(listen)} is not valid: expected "host:port" or "[ipv6]:port"`,
    );
  }
  return checkListen(match[1] ?? match[2] ?? LOOPBACK, Number(match[3]), JSON.stringify(listen));
}

function checkListen(host: string, port: number, input: string): ListenAddress {
  if (!Number.isInteger(port) || port < 0 || port > 65_535) {
    throw new InvalidArgumentError(`listen ${input} is not valid: expected a port from 0 to 65535`);
  }
  return { host, port };
}

/**
 * Creates the error for an invalid address. Suggests a correction if only the scheme is missing.
 * @param schemes The schemes without and with TLS.
 */
export function invalidAddress(address: string, [plain, secure]: readonly [string, string]): InvalidArgumentError {
  const input = JSON.stringify(address);
  const suggestion = `${plain}://${address}`;
  const lacksOnlyScheme = /^[^/\s]+:\d+$/.test(address) && URL.canParse(suggestion);
  return new InvalidArgumentError(
    `address ${input} is not valid: ` +
      (lacksOnlyScheme
        ? `did you mean ${JSON.stringify(suggestion)}, or with TLS "${secure}://${address}"?`
        : `expected ${plain}://host:port or ${secure}://host:port`),
  );
}

/** Whether the host is a wildcard address, which other nodes cannot dial. */
export function isEveryInterface(host: string): boolean {
  return EVERY_INTERFACE.has(host);
}

/** The host of `scheme://host:port`, without brackets. An address of another form is returned as it is. */
export function hostOf(address: string): string {
  const host = URL.canParse(address) ? new URL(address).hostname.replace(/^\[|\]$/g, '') : '';
  return host === '' ? address : host;
}

/** The address of a listener, as members of a configuration carry it: `scheme://host:port`. */
export function formatAddress(scheme: string, host: string, port: number): string {
  return `${scheme}://${host.includes(':') ? `[${host}]` : host}:${String(port)}`;
}

const SCHEMES_WITH_DEFAULT_PORT = new Set(['ws', 'wss']);

/**
 * Validates a member's address: `scheme://host:port`. WebSocket addresses default to port 80 or 443.
 * @param schemes The allowed schemes.
 * @throws {InvalidArgumentError} if the address cannot be dialled. The message shows the correct form.
 */
export function checkMemberAddress(address: string, schemes: readonly string[]): void {
  const fail = (reason: string): never => {
    throw new InvalidArgumentError(`cannot dial ${JSON.stringify(address)}: ${reason}`);
  };
  const [scheme = ''] = schemes;
  const known = schemes.map((each) => `${each}:`).join(' or ');
  const [, inputScheme, host = '', port, rest = ''] =
    /^(?:([a-z][a-z\d+.-]*):\/\/)?(\[[^\]]*\]|[^\s:/?#@[\]]*)(?::(\d+))?(.*)$/is.exec(address) ?? [];
  const plain = host !== '' && rest === '' ? `${host}:${port ?? '7001'}` : 'host:7001';
  if (inputScheme === undefined) fail(`it does not begin with ${known}, as in ${scheme}://${plain}`);
  else if (!schemes.includes(inputScheme.toLowerCase()))
    fail(`the nodes of this cluster speak ${known}, as in ${scheme}://${plain}`);
  else if (host === '' || !URL.canParse(`http://${host}`)) fail(`it names no host, as in ${inputScheme}://host:7001`);
  else if (
    port === undefined
      ? !SCHEMES_WITH_DEFAULT_PORT.has(inputScheme.toLowerCase())
      : Number(port) < 1 || Number(port) > 65_535
  )
    fail(`it names no port from 1 to 65535, as in ${inputScheme}://${host}:7001`);
}
