import {
  AbortMultipartUploadCommand,
  CompleteMultipartUploadCommand,
  CopyObjectCommand,
  CreateMultipartUploadCommand,
  DeleteObjectCommand,
  GetObjectCommand,
  HeadObjectCommand,
  ListMultipartUploadsCommand,
  ListObjectsV2Command,
  ListPartsCommand,
  PutObjectCommand,
  UploadPartCommand,
  UploadPartCopyCommand,
  type ChecksumAlgorithm,
  type CompletedPart,
  type GetObjectCommandOutput,
  type S3Client,
} from '@aws-sdk/client-s3';
import { SnapshotStoreError } from '@lolraft/raft-core';
import { warnOnce } from '@lolraft/raft-core/internal';
import type { Attempts, EarlyRetry } from './early-retry.js';
import {
  failure,
  isConditionRefused,
  isDenied,
  isUnexplained,
  isNotFound,
  isNotImplemented,
  isNoSuchUpload,
  isEmptyResponse,
} from './failures.js';
import { Interruptible, type Interruptibles } from './interruptible.js';
import { MAX_TIMEOUT, type Settings } from './options.js';

/** Controls what can cancel a request, and when. */
export interface RequestContext {
  readonly signal?: AbortSignal | undefined;
  /** Send the request even if the store is closed. */
  readonly afterClose?: boolean;
  /** The size of the request's body. */
  readonly bytes?: number;
}

export interface ObjectInfo {
  readonly size: number;
  readonly etag: string | undefined;
  /** The id of the writer that created the object. */
  readonly writer: string | undefined;
}

export interface Upload {
  readonly key: string;
  readonly id: string;
  /** When a listed upload began, in milliseconds since 1970, by the server's clock. */
  readonly begunAt?: number | undefined;
}

/** The body of one upload request. */
export interface Body {
  readonly bytes: Uint8Array;
  /** The MD5 of the bytes, in Base64. */
  readonly md5: string | undefined;
  /** The SHA-256 in hex, to sign the request. Without it, the client would hash all the bytes in one blocking call. */
  readonly sha256: string;
}

const BUILD = { step: 'build', name: 'lolContentSha256' } as const;

/** Middleware that passes the body's incrementally computed hash to the signer. */
function contentSha256(sha256: string) {
  return <A extends { readonly request: unknown }, R>(next: (args: A) => Promise<R>) =>
    (args: A): Promise<R> => {
      const { headers } = args.request as { readonly headers: Record<string, string> };
      headers['x-amz-content-sha256'] = sha256;
      return next(args);
    };
}

const WRITER = 'lol-writer';
/** The SDK's default checksum algorithm. */
const CHECKSUM: ChecksumAlgorithm = 'CRC32';

interface SendOptions {
  readonly abortSignal: AbortSignal;
}

/** Sends requests to one bucket. Each has a timeout, the caller's signal, and errors that name the object. */
export class S3Bucket {
  readonly settings: Settings;
  readonly #client: S3Client;
  readonly #inFlight: Interruptibles;
  readonly #retry: EarlyRetry | undefined;
  /** Whether writes send `If-None-Match`. True until the server rejects the header. */
  #isConditional = true;
  /** Whether copies are conditional on the source's ETag. True until the server rejects the header. */
  #isCopyConditional = true;

  constructor(client: S3Client, settings: Settings, inFlight: Interruptibles, retry?: EarlyRetry) {
    this.#retry = retry;
    this.#client = client;
    this.settings = settings;
    this.#inFlight = inFlight;
  }

  location(key: string): string {
    return `${this.settings.bucket}/${key}`;
  }

  /** The metadata of an object, or undefined if it does not exist. */
  async head(key: string, context: RequestContext = {}): Promise<ObjectInfo | undefined> {
    try {
      const command = new HeadObjectCommand({ Bucket: this.settings.bucket, Key: key });
      const response = await this.#send('HeadObject', key, context, (options) => this.#client.send(command, options));
      return { size: response.ContentLength ?? 0, etag: response.ETag, writer: response.Metadata?.[WRITER] };
    } catch (error) {
      if (isNotFound(error)) return undefined;
      if (isUnexplained(error)) await this.#explain(key, context);
      throw this.#failure(error, 'HeadObject', key);
    }
  }

  /**
   * A HEAD response has no body to explain a failure, so this sends a list request instead.
   * @throws the error of that request.
   */
  async #explain(key: string, context: RequestContext): Promise<void> {
    const command = new ListObjectsV2Command({ Bucket: this.settings.bucket, Prefix: key, MaxKeys: 1 });
    await this.#request('ListObjectsV2', key, context, (options) => this.#client.send(command, options));
  }

  /**
   * @returns Whether the response confirms the object with an ETag. A proxy may send an empty response.
   * @throws the SDK's error if the key exists (412) and the server checks that.
   */
  async put(key: string, { bytes, md5, sha256 }: Body, writer: string, context: RequestContext): Promise<boolean> {
    const { ETag } = await this.#conditionally((condition) => {
      const command = new PutObjectCommand({
        ...this.#target(key, writer),
        ...condition,
        Body: bytes,
        ContentLength: bytes.length,
        ContentMD5: md5,
      });
      command.middlewareStack.add(contentSha256(sha256), BUILD);
      return this.#send('PutObject', key, { ...context, bytes: bytes.length }, (options) =>
        this.#client.send(command, options),
      );
    });
    return ETag !== undefined;
  }

  async begin(key: string, writer: string | undefined, context: RequestContext): Promise<Upload> {
    // Copied parts are sent without checksums.
    const checksum = writer !== undefined && (await this.#sendsChecksums()) ? { ChecksumAlgorithm: CHECKSUM } : {};
    const command = new CreateMultipartUploadCommand({ ...this.#target(key, writer), ...checksum });
    const action = 'CreateMultipartUpload';
    const { UploadId: id } = await this.#request(action, key, context, (options) =>
      this.#client.send(command, options),
    );
    if (id === undefined) throw this.#invalidResponse(action, key, 'no upload id');
    return { key, id };
  }

  /**
   * Whether the client adds checksums to uploads. If so, a multipart upload must declare the algorithm when it starts.
   */
  async #sendsChecksums(): Promise<boolean> {
    return (await this.#client.config.requestChecksumCalculation()) === 'WHEN_SUPPORTED';
  }

  async uploadPart(
    { key, id }: Upload,
    number: number,
    { bytes, md5, sha256 }: Body,
    context: RequestContext,
  ): Promise<CompletedPart> {
    const command = new UploadPartCommand({
      Bucket: this.settings.bucket,
      Key: key,
      UploadId: id,
      PartNumber: number,
      Body: bytes,
      ContentLength: bytes.length,
      ContentMD5: md5,
      ...((await this.#sendsChecksums()) ? { ChecksumAlgorithm: CHECKSUM } : {}),
    });
    command.middlewareStack.add(contentSha256(sha256), BUILD);
    const response = await this.#request('UploadPart', key, { ...context, bytes: bytes.length }, (options) =>
      this.#client.send(command, options),
    );
    const { ETag, ChecksumCRC32 } = response;
    if (ETag === undefined) throw this.#invalidResponse('UploadPart', key, 'no ETag');
    return { ETag, PartNumber: number, ...(ChecksumCRC32 === undefined ? {} : { ChecksumCRC32 }) };
  }

  /** @throws the SDK's error if the upload does not exist (404) or the key exists (412). */
  async complete({ key, id }: Upload, parts: readonly CompletedPart[], context: RequestContext): Promise<void> {
    await this.#conditionally((condition) => {
      const command = new CompleteMultipartUploadCommand({
        Bucket: this.settings.bucket,
        Key: key,
        UploadId: id,
        MultipartUpload: { Parts: [...parts] },
        ...condition,
      });
      const send = (options: SendOptions) => this.#client.send(command, options);
      return this.#send('CompleteMultipartUpload', key, context, send, this.settings.finishTimeoutMs);
    });
  }

  /** Aborts a multipart upload. A missing upload is not an error, and a missing permission only a warning. */
  async abortUpload({ key, id }: Upload, context: RequestContext = {}): Promise<void> {
    const command = new AbortMultipartUploadCommand({ Bucket: this.settings.bucket, Key: key, UploadId: id });
    const action = 'AbortMultipartUpload';
    try {
      await this.#send(action, key, context, (options) => this.#client.send(command, options));
    } catch (error) {
      if (isDenied(error)) this.#warnOfUploads();
      else if (!isNoSuchUpload(error)) throw this.#failure(error, action, key);
    }
  }

  /**
   * When the upload last got a part, or else when it began. `-Infinity` if it has ended, and undefined if the server
   * does not say.
   */
  async lastPartAt({ key, id, begunAt }: Upload, context: RequestContext): Promise<number | undefined> {
    let last = begunAt ?? Infinity;
    try {
      for (let marker: string | undefined; ; ) {
        const input = { Bucket: this.settings.bucket, Key: key, UploadId: id, PartNumberMarker: marker };
        const command = new ListPartsCommand(input);
        const page = await this.#send('ListParts', key, context, (options) => this.#client.send(command, options));
        for (const { LastModified } of page.Parts ?? []) last = Math.max(last, LastModified?.getTime() ?? Infinity);
        if (page.IsTruncated !== true) return Number.isFinite(last) ? last : undefined;
        if (page.NextPartNumberMarker === undefined || page.NextPartNumberMarker === marker) return undefined;
        marker = page.NextPartNumberMarker;
      }
    } catch (error) {
      if (isNoSuchUpload(error)) return -Infinity;
      if (isDenied(error) || isNotImplemented(error)) return undefined;
      throw this.#failure(error, 'ListParts', key);
    }
  }

  #warnOfUploads(): void {
    warnOnce(
      `unfinished uploads in the bucket ${this.settings.bucket} cannot be cleaned up`,
      'allow s3:ListBucketMultipartUploads and s3:AbortMultipartUpload, or let a lifecycle rule abort them',
    );
  }

  /**
   * Requests an object. `range` is an HTTP Range value.
   * @throws the SDK's error if the object does not exist or does not match `etag`.
   */
  get(
    key: string,
    range: string | undefined,
    etag: string | undefined,
    work: Interruptible,
  ): Promise<GetObjectCommandOutput> {
    const command = new GetObjectCommand({ Bucket: this.settings.bucket, Key: key, Range: range, IfMatch: etag });
    const send = (options: SendOptions) => this.#client.send(command, options);
    const what = `GetObject of ${this.location(key)}`;
    return this.#attempt(work, { action: 'GetObject', what, bytes: 0, timeout: this.settings.timeoutMs, send });
  }

  /** @throws the SDK's error if the source does not exist. */
  async copy(from: string, etag: string | undefined, to: string, context: RequestContext): Promise<void> {
    await this.#copy('CopyObject', to, etag, (condition) => {
      const command = new CopyObjectCommand({
        ...this.#target(to, undefined),
        CopySource: this.#source(from),
        ...condition,
      });
      const send = (options: SendOptions) => this.#client.send(command, options);
      return this.#send('CopyObject', to, context, send, this.settings.finishTimeoutMs);
    });
  }

  /** Copies a range as one part. `end` is exclusive. @throws the SDK's error if the source does not exist. */
  async copyPart(
    { key, id }: Upload,
    number: number,
    source: { readonly key: string; readonly etag: string | undefined; readonly from: number; readonly end: number },
    context: RequestContext,
  ): Promise<CompletedPart> {
    const response = await this.#copy('UploadPartCopy', key, source.etag, (condition) => {
      const command = new UploadPartCopyCommand({
        Bucket: this.settings.bucket,
        Key: key,
        UploadId: id,
        PartNumber: number,
        CopySource: this.#source(source.key),
        ...condition,
        CopySourceRange: `bytes=${source.from}-${source.end - 1}`,
      });
      const send = (options: SendOptions) => this.#client.send(command, options);
      return this.#send('UploadPartCopy', key, context, send, this.settings.finishTimeoutMs);
    });
    const ETag = response.CopyPartResult?.ETag;
    if (ETag === undefined) throw this.#invalidResponse('UploadPartCopy', key, 'no ETag');
    return { ETag, PartNumber: number };
  }

  /**
   * Copies on condition that the source still matches `etag`, unless the server has rejected that header. The
   * condition only saves work: a name is never reused for other bytes, and the copy is verified.
   * @throws the SDK's error, or `SnapshotStoreError` if the server does not support copying.
   */
  async #copy<T>(
    action: string,
    to: string,
    etag: string | undefined,
    send: (condition: { readonly CopySourceIfMatch?: string }) => Promise<T>,
  ): Promise<T> {
    try {
      if (etag === undefined || !this.#isCopyConditional) return await send({});
      return await send({ CopySourceIfMatch: etag }).catch((error: unknown) => {
        if (!isConditionRefused(error)) throw error;
        this.#isCopyConditional = false;
        return send({});
      });
    } catch (error) {
      // A retry would not help, and the caller has a fallback.
      throw isEmptyResponse(error) ? this.#invalidResponse(action, to, 'nothing in it') : error;
    }
  }

  async delete(key: string, context: RequestContext = {}): Promise<void> {
    const command = new DeleteObjectCommand({ Bucket: this.settings.bucket, Key: key });
    try {
      await this.#send('DeleteObject', key, context, (options) => this.#client.send(command, options));
    } catch (error) {
      // Some servers report a missing object.
      if (!isNotFound(error)) throw this.#failure(error, 'DeleteObject', key);
    }
  }

  async *objects(
    prefix: string,
    context: RequestContext = {},
  ): AsyncGenerator<{ readonly key: string; readonly size: number | undefined }> {
    let token: string | undefined;
    do {
      const command = new ListObjectsV2Command({
        Bucket: this.settings.bucket,
        Prefix: prefix,
        ContinuationToken: token,
      });
      const page = await this.#request('ListObjectsV2', prefix, context, (options) =>
        this.#client.send(command, options),
      );
      for (const { Key, Size } of page.Contents ?? []) if (Key !== undefined) yield { key: Key, size: Size };
      token = page.IsTruncated === true ? page.NextContinuationToken : undefined;
      if (page.IsTruncated === true && token === undefined)
        throw this.#invalidResponse('ListObjectsV2', prefix, 'no next page');
    } while (token !== undefined);
  }

  /** Lists unfinished multipart uploads. Yields nothing if the server cannot list them, or does not allow it. */
  async *uploads(prefix: string, context: RequestContext = {}): AsyncGenerator<Upload> {
    const action = 'ListMultipartUploads';
    let marker: { readonly key: string | undefined; readonly id: string | undefined } | undefined;
    for (;;) {
      const command = new ListMultipartUploadsCommand({
        Bucket: this.settings.bucket,
        Prefix: prefix,
        KeyMarker: marker?.key,
        UploadIdMarker: marker?.id,
      });
      const page = await this.#send(action, prefix, context, (options) => this.#client.send(command, options)).catch(
        (error: unknown) => {
          if (isDenied(error)) this.#warnOfUploads();
          else if (!isNotImplemented(error)) throw this.#failure(error, action, prefix);
          return undefined;
        },
      );
      for (const { Key, UploadId, Initiated } of page?.Uploads ?? [])
        if (Key !== undefined && UploadId !== undefined)
          yield { key: Key, id: UploadId, begunAt: Initiated?.getTime() };
      if (page?.IsTruncated !== true || page.NextKeyMarker === undefined) return;
      marker = { key: page.NextKeyMarker, id: page.NextUploadIdMarker };
    }
  }

  #target(key: string, writer: string | undefined) {
    const { bucket, storageClass, encryption } = this.settings;
    return {
      Bucket: bucket,
      Key: key,
      ...(writer === undefined ? {} : { Metadata: { [WRITER]: writer } }),
      ...(storageClass === undefined ? {} : { StorageClass: storageClass }),
      ...(encryption === undefined ? {} : { ServerSideEncryption: encryption.type }),
      ...(encryption?.keyId === undefined ? {} : { SSEKMSKeyId: encryption.keyId }),
    };
  }

  #source(key: string): string {
    return `${this.settings.bucket}/${key.split('/').map(encodeURIComponent).join('/')}`;
  }

  /** Asks the server not to overwrite, if it supports that. Names are unique anyway, so nothing relies on it. */
  async #conditionally<T>(send: (condition: { readonly IfNoneMatch?: string }) => Promise<T>): Promise<T> {
    if (this.#isConditional) {
      try {
        return await send({ IfNoneMatch: '*' });
      } catch (error) {
        if (!isConditionRefused(error)) throw error;
        this.#isConditional = false;
      }
    }
    return await send({});
  }

  async #send<T>(
    action: string,
    key: string,
    { signal, afterClose = false, bytes = 0 }: RequestContext,
    send: (options: SendOptions) => Promise<T>,
    finishTimeout?: number,
  ): Promise<T> {
    const work = new Interruptible(signal, afterClose ? undefined : this.#inFlight);
    try {
      work.check();
      const what = `${action} of ${this.location(key)}`;
      // The server may work on a copy or a completion for minutes, so such a request is not repeated early.
      if (finishTimeout !== undefined)
        return await work.within(send({ abortSignal: work.signal }), finishTimeout, what);
      const { timeoutMs, partBytes } = this.settings;
      // A part that has grown needs no faster link.
      const timeout = Math.min(MAX_TIMEOUT, timeoutMs * Math.max(1, Math.ceil(bytes / partBytes)));
      return await this.#attempt(work, { action, what, bytes, timeout, send });
    } finally {
      work.dispose();
    }
  }

  #attempt<T>(work: Interruptible, attempts: Attempts<T>): Promise<T> {
    const { send, timeout, what } = attempts;
    return this.#retry?.send(work, attempts) ?? work.within(send({ abortSignal: work.signal }), timeout, what);
  }

  async #request<T>(
    action: string,
    key: string,
    context: RequestContext,
    send: (options: SendOptions) => Promise<T>,
  ): Promise<T> {
    try {
      return await this.#send(action, key, context, send);
    } catch (error) {
      throw this.#failure(error, action, key);
    }
  }

  #failure(error: unknown, action: string, key: string): Error {
    return failure(error, action, this.location(key));
  }

  #invalidResponse(action: string, key: string, what: string): Error {
    return new SnapshotStoreError(`${action} of ${this.location(key)}: the response has ${what}`, { retryable: false });
  }
}
