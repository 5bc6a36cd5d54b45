import { request as plainRequest } from 'node:http';
import { request as tlsRequest } from 'node:https';
import { UnavailableError } from '@lolraft/raft-core';
import { errorMessage, warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { trustOptions } from '@lolraft/transport-kit/internal';

export interface HealthProbeTls {
  readonly ca?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

export interface HealthProbeOptions {
  /** The server's URL, in the format of `HttpServer.url`. */
  readonly url: string;
  readonly endpoint: 'livez' | 'readyz';
  /** Milliseconds. */
  readonly timeout: number;
  readonly tls?: HealthProbeTls | undefined;
}

const MAX_REPORT = 64 * 1024;

/**
 * Requests the health report of a server on this machine. The name in its certificate is not checked: the address
 * identifies the server.
 * @throws {UnavailableError} if the server does not respond.
 */
export async function probeHealth(
  options: HealthProbeOptions,
): Promise<{ readonly isPassed: boolean; readonly report: string }> {
  warnOfUnknownOptions('probeHealth', options, {
    url: true,
    endpoint: true,
    timeout: true,
    tls: { cert: true, key: true, ca: true },
  });
  const { url, endpoint, timeout, tls } = options;
  const request = url.startsWith('https:') ? tlsRequest : plainRequest;
  return new Promise((resolve, reject) => {
    const fail = (error: unknown): void => {
      const reason = errorMessage(error);
      reject(new UnavailableError(`${url} does not respond: ${reason}`, 'not_applied', error));
    };
    const outgoing = request(
      `${url}/${endpoint}?verbose`,
      {
        ...tls,
        ...trustOptions(tls?.ca),
        agent: false,
        signal: AbortSignal.timeout(timeout),
        checkServerIdentity: () => undefined,
      },
      (response) => {
        let report = '';
        response.setEncoding('utf8');
        response.on('data', (chunk: string) => {
          if (report.length < MAX_REPORT) report += chunk;
        });
        response.once('end', () => {
          resolve({ isPassed: response.statusCode === 200, report });
        });
        response.once('error', fail);
      },
    );
    outgoing.once('error', fail);
    outgoing.end();
  });
}
