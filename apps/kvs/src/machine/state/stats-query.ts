import { encodeQuery } from '@lolraft/kvs-client/internal';

/** Every state responds to this query, at no cost and to every caller. So it serves as a read barrier. */
export const STATS_QUERY = encodeQuery({ type: 'stats' });
