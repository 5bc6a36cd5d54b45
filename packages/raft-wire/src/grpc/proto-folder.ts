import { moduleUrl } from '@lolraft/raft-core/client/internal';

/** The URL of the folder with this package's .proto files, for loading them at runtime. */
export const PROTO_FOLDER = new URL('../../../proto/', moduleUrl(import.meta.url));
