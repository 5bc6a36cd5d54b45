import { S3Client, type S3ClientConfig } from '@aws-sdk/client-s3';
import { isClient, type Settings } from './options.js';
import { addServerDefaults } from './server-defaults.js';
import { SlicedSha256 } from './sliced-sha256.js';

/** The caller's client, or a new one with its configuration. */
export function clientOf(client: S3Client | S3ClientConfig, { bucket, timeoutMs }: Settings): S3Client {
  if (isClient(client)) return client;
  const own = new S3Client({
    // Servers other than AWS do not support the checksums that the SDK adds by default.
    requestChecksumCalculation: 'WHEN_REQUIRED',
    responseChecksumValidation: 'WHEN_REQUIRED',
    // Some servers and proxies never send 100 Continue, and the SDK would wait a second or more for each part.
    expectContinueHeader: false,
    sha256: SlicedSha256,
    requestHandler: { connectionTimeout: Math.min(5_000, timeoutMs) },
    ...client,
  });
  addServerDefaults(own, client, bucket);
  return own;
}
