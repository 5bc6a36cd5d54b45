/** Bounds of the map of shards. The whole map travels in one message. */
export const MAX_HOSTS = 1_024;
export const MAX_GROUPS = 4_096;
/** Ranges of keys with an owner of their own. */
export const MAX_SHARDS = 4_096;
/** Characters of a key at which the map is cut. */
export const MAX_BOUNDARY = 256;
/** Characters of the name of a zone. */
export const MAX_ZONE = 63;
/** Stores of forgotten hosts that the map remembers. */
export const MAX_FORGOTTEN = 64;
