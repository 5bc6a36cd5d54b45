/** Bounds of the map of shards. The whole map travels in one message. */
export const MAX_HOSTS = 1_024;
export const MAX_GROUPS = 4_096;
/** The maximum number of key ranges. */
export const MAX_SHARDS = 4_096;
/** The maximum length of a shard boundary, in characters. */
export const MAX_BOUNDARY = 256;
/** The maximum length of a zone name, in characters. */
export const MAX_ZONE = 63;
/** The maximum number of store ids of forgotten hosts that the map keeps. */
export const MAX_FORGOTTEN = 64;
