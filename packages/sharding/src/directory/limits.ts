/** @limit Hosts of a service. The whole map of shards travels in one message. */
export const MAX_HOSTS = 1_024;
/** @limit Groups of a service, including the directory. */
export const MAX_GROUPS = 4_096;
/** @limit Shards of a service. */
export const MAX_SHARDS = 4_096;
/** @limit Characters of a key at which a shard begins. */
export const MAX_BOUNDARY = 256;
/** @limit Characters of the name of a zone. */
export const MAX_ZONE = 63;
/** The maximum number of store ids of forgotten hosts that the map keeps. */
export const MAX_FORGOTTEN = 64;
