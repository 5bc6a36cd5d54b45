import type { S3Client, S3ClientConfig, ServerSideEncryption, StorageClass } from '@aws-sdk/client-s3';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { warnOfUnknownOptions, checkOptionNames, REQUIRED, type OptionNames } from '@lolraft/raft-core/internal';

const MIB = 1024 * 1024;
const GIB = 1024 * MIB;
/** S3's limits on the size of a part. The last part may be smaller. */
const MIN_PART = 5 * MIB;
const MAX_PART = 5 * GIB;
/** Node's limit for a timer. */
export const MAX_TIMEOUT = 0x7fff_ffff;

export interface S3SnapshotsOptions {
  /** The name of an existing bucket. */
  readonly bucket: string;
  /** Keys start with this prefix and a slash, so that the bucket can hold other objects too. Default: none. */
  readonly prefix?: string;
  /**
   * An SDK client, which the caller must destroy, or the configuration for one (region, endpoint, credentials, ...).
   * For servers other than AWS, give your own client `expectContinueHeader: false`, and set its
   * `requestChecksumCalculation` and `responseChecksumValidation` to `'WHEN_REQUIRED'`.
   */
  readonly client: S3Client | S3ClientConfig;
  /** Set this if other nodes cannot read the bucket. They then get snapshots through the leader. Default: false. */
  readonly private?: boolean;
  /**
   * Nodes with the same realm read each other's objects. Set it if nodes reach one bucket through different endpoints,
   * or if you pass an `S3Client`, which does not expose its endpoint. Default: derived from the endpoint (or region),
   * bucket and prefix.
   */
  readonly realm?: string;
  /** The storage class of new objects. Default: the bucket's setting. */
  readonly storageClass?: StorageClass;
  /**
   * Server-side encryption of new objects, but not with customer-provided keys (SSE-C). Default: the bucket's setting.
   */
  readonly encryption?: { readonly type: ServerSideEncryption; readonly keyId?: string };
  /** Sends the MD5 of each upload for the server to verify. Turn it off for Node in FIPS mode. Default: true. */
  readonly contentMd5?: boolean;
  /**
   * Bytes per upload part, from 5 MiB to 5 GiB. An upload has at most 10,000 parts, so the last 1,000 are larger,
   * up to 1 GiB. With the default they begin at 44 GiB, and an object can have 567 GiB. Cloudflare R2 demands equal
   * parts, so an object there has at most 9,000 times this size. Default: 5 MiB.
   */
  readonly partBytes?: number;
  /**
   * Parts of one snapshot that are uploaded at once. A writer holds these and one more in memory: 20 MiB with the
   * defaults. Default: 3.
   */
  readonly parallelParts?: number;
  /** Bytes per part when a larger object is copied, at most 5 GiB. Default: 256 MiB. */
  readonly copyPartBytes?: number;
  /**
   * Milliseconds for one request, with the SDK's retries. An archive first makes up to two attempts of a few seconds.
   * Default: 60,000.
   */
  readonly timeoutMs?: number;
  /**
   * Milliseconds for a request that completes a multipart upload or copies an object. These take longer for larger
   * objects. Default: 15 times `timeoutMs`.
   */
  readonly finishTimeoutMs?: number;
  /** Milliseconds without data after which a download counts as interrupted. Default: 20,000. */
  readonly idleTimeoutMs?: number;
  /** How many times in a row an interrupted download is resumed without progress. Default: 5. */
  readonly maxResumes?: number;
}

const NAMES: OptionNames<S3SnapshotsOptions> = {
  bucket: REQUIRED,
  prefix: true,
  client: REQUIRED,
  private: true,
  realm: true,
  storageClass: true,
  encryption: true,
  contentMd5: true,
  partBytes: true,
  parallelParts: true,
  copyPartBytes: true,
  timeoutMs: true,
  finishTimeoutMs: true,
  idleTimeoutMs: true,
  maxResumes: true,
};

/** The options, validated and with defaults applied. */
export interface Settings {
  readonly bucket: string;
  /** The prefix of all keys. It ends with a slash, or is empty. */
  readonly prefix: string;
  readonly storageClass: StorageClass | undefined;
  readonly encryption: S3SnapshotsOptions['encryption'];
  readonly contentMd5: boolean;
  readonly partBytes: number;
  readonly parallelParts: number;
  readonly copyPartBytes: number;
  readonly timeoutMs: number;
  readonly finishTimeoutMs: number;
  readonly idleTimeoutMs: number;
  readonly maxResumes: number;
}

/** @throws {InvalidArgumentError} that names the option. */
export function settingsOf(options: S3SnapshotsOptions, owner = 'S3Snapshots'): Settings {
  checkOptionNames(owner, options, NAMES);
  warnOfUnknownOptions('encryption', options.encryption, { type: true, keyId: true });
  const { bucket } = options;
  if (typeof bucket !== 'string' || !/^[A-Za-z0-9._:-]{1,255}$/.test(bucket) || bucket.includes('..')) {
    throw new InvalidArgumentError(`bucket ${JSON.stringify(bucket)} is not a valid bucket name`);
  }
  const prefix = (options.prefix ?? '').replace(/\/+$/, '');
  // A key has at most 1,024 bytes, and this store adds about 300 to the prefix.
  if (prefix.startsWith('/') || prefix.includes('//') || Buffer.byteLength(prefix) > 512) {
    throw new InvalidArgumentError(`prefix ${JSON.stringify(prefix)} is not valid: no empty parts, at most 512 bytes`);
  }
  const timeoutMs = integerInRange('timeoutMs', options.timeoutMs ?? 60_000, 1, MAX_TIMEOUT);
  return {
    bucket,
    prefix: prefix === '' ? '' : `${prefix}/`,
    storageClass: options.storageClass,
    encryption: options.encryption,
    contentMd5: options.contentMd5 ?? true,
    partBytes: integerInRange('partBytes', options.partBytes ?? MIN_PART, MIN_PART, MAX_PART),
    parallelParts: integerInRange('parallelParts', options.parallelParts ?? 3, 1, 100),
    copyPartBytes: integerInRange('copyPartBytes', options.copyPartBytes ?? 256 * MIB, MIN_PART, MAX_PART),
    timeoutMs,
    finishTimeoutMs: integerInRange(
      'finishTimeoutMs',
      options.finishTimeoutMs ?? Math.min(MAX_TIMEOUT, 15 * timeoutMs),
      1,
      MAX_TIMEOUT,
    ),
    idleTimeoutMs: integerInRange('idleTimeoutMs', options.idleTimeoutMs ?? 20_000, 1, MAX_TIMEOUT),
    maxResumes: integerInRange('maxResumes', options.maxResumes ?? 5, 0, 1000),
  };
}

/** The realm, which the nodes of a cluster must share to read each other's objects. */
export function realmOf(options: S3SnapshotsOptions, { bucket, prefix }: Settings): string | undefined {
  if (options.private === true) return undefined;
  if (options.realm === '') throw new InvalidArgumentError('the realm is empty');
  return options.realm ?? `s3:${serverOf(options.client)}/${bucket}/${prefix}`;
}

/** The endpoint or region. Empty for an existing client, whose endpoint is only available asynchronously. */
function serverOf(client: S3Client | S3ClientConfig): string {
  if (isClient(client)) return '';
  const { endpoint, region } = client;
  if (typeof endpoint === 'string') return endpoint.replace(/^https?:\/\//, '').replace(/\/+$/, '');
  return typeof region === 'string' ? region : '';
}

export function isClient(client: S3Client | S3ClientConfig): client is S3Client {
  return 'send' in client;
}

function integerInRange(name: string, value: number, min: number, max: number): number {
  if (Number.isSafeInteger(value) && value >= min && value <= max) return value;
  throw new InvalidArgumentError(`${name} ${value} is not an integer from ${min} to ${max}`);
}
