import dns from 'node:dns';
import { isIP } from 'node:net';
import type { S3Client, S3ClientConfig } from '@aws-sdk/client-s3';
import { SnapshotStoreError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';

/** Servers without regions accept this one. */
const DEFAULT_REGION = 'us-east-1';

/**
 * Chooses the region and the path style for a server other than AWS, before the first request. It changes only a
 * configuration with which no request could be sent: one without a region, or whose `BUCKET.HOST` does not exist.
 */
export function addServerDefaults(client: S3Client, options: S3ClientConfig, bucket: string): void {
  const { config } = client;
  const endpoint = options.endpoint ?? process.env['AWS_ENDPOINT_URL_S3'] ?? process.env['AWS_ENDPOINT_URL'] ?? '';
  const host = typeof endpoint === 'string' && URL.canParse(endpoint) ? new URL(endpoint).hostname : '';
  // The SDK uses the path style for an IP address. The caller's own handler may resolve names in another way.
  const hasName = host !== '' && isIP(host.replaceAll(/[[\]]/g, '')) === 0 && options.requestHandler === undefined;

  /** @returns Whether the choice is final. An outage of DNS must not decide it. */
  async function choose(): Promise<boolean> {
    try {
      await config.region();
    } catch (error) {
      if (options.region !== undefined) throw error;
      if (endpoint === '')
        throw new SnapshotStoreError(
          `the bucket needs a region: set AWS_REGION, or add ?region=NAME to an archive's URL (${errorMessage(error)})`,
          // The SDK also asks the machine's metadata service, which may respond next time.
          { retryable: true },
        );
      config.region = () => Promise.resolve(DEFAULT_REGION);
      // This would look for the region again. The SDK allows no FIPS with an endpoint.
      config.useFipsEndpoint = () => Promise.resolve(false);
      config.forcePathStyle = options.forcePathStyle ?? true;
      return true;
    }
    if (!hasName || options.forcePathStyle !== undefined) return true;
    const failure = await lookupFailure(`${bucket}.${host}`);
    config.forcePathStyle = failure?.code === 'ENOTFOUND' && (await lookupFailure(host)) === undefined;
    return failure === undefined || config.forcePathStyle;
  }

  let isFinal = false;
  let choosing: Promise<boolean> | undefined;
  client.middlewareStack.add(
    (next) => async (args) => {
      isFinal ||= await (choosing ??= choose().finally(() => (choosing = undefined)));
      return await next(args);
    },
    { step: 'initialize', priority: 'high' },
  );
}

function lookupFailure(host: string): Promise<NodeJS.ErrnoException | undefined> {
  return new Promise((resolve) => {
    dns.lookup(host, (error) => resolve(error ?? undefined));
  });
}
