import type { OpenBucket } from '@lolraft/node/internal';
import { type Archive, InvalidArgumentError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';

/** The AWS SDK is larger than lol, so it is an optional package. Bundlers do not follow this name. */
const S3_PACKAGE = ['@lolraft', 'snapshot-s3'].join('/');

interface S3Package {
  readonly S3Archive: new (options: Parameters<OpenBucket>[0]) => Archive;
}

export const openBucket: OpenBucket = async (options) => {
  const loading = import(/* webpackIgnore: true */ /* @vite-ignore */ S3_PACKAGE) as Promise<S3Package>;
  const { S3Archive } = await loading.catch((error: unknown) => {
    throw new InvalidArgumentError(
      `an archive in a bucket needs ${S3_PACKAGE}: install it. In a bundle, pass its S3Archive in place of the URL ` +
        `(${errorMessage(error)})`,
    );
  });
  return new S3Archive(options);
};
