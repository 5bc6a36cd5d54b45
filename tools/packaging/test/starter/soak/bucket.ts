import { once } from 'node:events';
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { CreateBucketCommand, paginateListObjectsV2, S3Client } from '@aws-sdk/client-s3';
import { rounded } from './sample.js';

const region = 'us-east-1';
const credentials = {
  accessKeyId: process.env['LOL_S3_KEY'] ?? 'testkey',
  secretAccessKey: process.env['LOL_S3_SECRET'] ?? 'testsecret',
};
export const BUCKET_ENV = {
  AWS_ACCESS_KEY_ID: credentials.accessKeyId,
  AWS_SECRET_ACCESS_KEY: credentials.secretAccessKey,
  AWS_EC2_METADATA_DISABLED: 'true',
};
/** The name of a segment has the index and the date of its last entry. */
const SEGMENT = /\/log\/[^/]+\/\d+-(\d+)-(\d+)-/;

/** A stored segment that has extended the archive's log. */
export interface Upload {
  readonly index: number;
  readonly entryDate: number;
  readonly receivedAt: number;
  readonly storedAt: number;
}

/** A new bucket, behind a proxy that times the uploads of the log. */
export class Bucket implements Disposable {
  readonly uploads: Upload[] = [];
  readonly #name = `lol-${crypto.randomUUID()}`;
  readonly #endpoint: string;
  readonly #client: S3Client;
  readonly #proxy = createServer((incoming, outgoing) => this.#forward(incoming, outgoing));

  constructor(endpoint: string) {
    this.#endpoint = endpoint;
    this.#client = new S3Client({ endpoint, region, forcePathStyle: true, credentials });
  }

  async create(): Promise<void> {
    await this.#client.send(new CreateBucketCommand({ Bucket: this.#name }));
    await once(this.#proxy.listen(0, '127.0.0.1'), 'listening');
  }

  get location(): string {
    const { port } = this.#proxy.address() as AddressInfo;
    return `s3://${this.#name}/seats?endpoint=http://127.0.0.1:${port}&region=${region}&pathStyle=true`;
  }

  /** The greatest age of the newest archived entry since a date, in milliseconds. */
  longestLag(since: number): number {
    return this.uploads.reduce((longest, { entryDate }, i) => {
      const replacedAt = this.uploads[i + 1]?.storedAt ?? Date.now();
      return replacedAt < since ? longest : Math.max(longest, replacedAt - entryDate);
    }, 0);
  }

  async describe(): Promise<string> {
    let [objects, bytes] = [0, 0];
    for await (const { Contents = [] } of paginateListObjectsV2({ client: this.#client }, { Bucket: this.#name })) {
      objects += Contents.length;
      for (const { Size = 0 } of Contents) bytes += Size;
    }
    return `${objects} objects of ${rounded(bytes / 2 ** 20)} MiB in the bucket`;
  }

  #forward(incoming: IncomingMessage, outgoing: ServerResponse): void {
    const { method, url: path = '', headers } = incoming;
    const receivedAt = Date.now();
    const forwarded = request(this.#endpoint, { method, path, headers, agent: false }, (response) => {
      const [, index = 0, entryDate = 0] = SEGMENT.exec(path)?.map(Number) ?? [];
      if (method === 'PUT' && response.statusCode === 200 && index > (this.uploads.at(-1)?.index ?? 0))
        this.uploads.push({ index, entryDate, receivedAt, storedAt: Date.now() });
      outgoing.writeHead(response.statusCode!, response.headers);
      response.on('error', (error) => outgoing.destroy(error)).pipe(outgoing);
    });
    // Each side sees a failure of the other as a broken connection.
    outgoing.on('close', () => forwarded.destroy());
    incoming.pipe(forwarded.on('error', (error) => outgoing.destroy(error)));
  }

  [Symbol.dispose](): void {
    this.#client.destroy();
    this.#proxy.close().closeAllConnections();
  }
}
