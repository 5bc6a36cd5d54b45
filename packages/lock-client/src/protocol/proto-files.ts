import { moduleUrl } from '@lolraft/raft-core/internal';

/** The location of the service's .proto file, in the form that loaders expect: `file` relative to `folder`. */
export const LOCK_PROTO = {
  file: 'lol/lock/v1/lock.proto',
  folder: new URL('../../../proto/', moduleUrl(import.meta.url)),
};
