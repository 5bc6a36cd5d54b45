import { UnavailableError } from '../../model/errors.js';
import type { GroupId } from '../../model/ids.js';
import type { MountedService, StreamMethod } from '../../ports/mounted-service.js';
import type { GroupDriver } from '../group/group-driver.js';
import { followPages } from './follow.js';
import { decodeFeedRequest, encodeCommandPage, encodeResultPage, FEED_SERVICE, type FeedRequest } from './protocol.js';
import { ReplicaReader } from './replica-reader.js';
import { watchPages } from './watch.js';

/** Serves `follow` and `watch` of all groups of a host to clients. */
export function feedService(driverOf: (group: GroupId) => GroupDriver): MountedService {
  const method = <Page>(
    role: StreamMethod['role'],
    pages: (reader: ReplicaReader, request: Required<FeedRequest>) => AsyncIterable<Page>,
    encode: (page: Page) => Uint8Array,
  ): StreamMethod => ({
    kind: 'stream',
    role,
    async *handle(message, { signal }) {
      const request = decodeFeedRequest(message);
      try {
        for await (const page of pages(new ReplicaReader(driverOf(request.group), signal, true), request))
          yield encode(page);
      } catch (error) {
        // A node that closes aborts the signal too. Its client must continue elsewhere.
        throw signal.aborted ? new UnavailableError('this node has ended the stream', 'not_applied') : error;
      }
    },
  });
  return {
    name: FEED_SERVICE,
    methods: {
      Follow: method('admin', (reader, { after }) => followPages(reader, after), encodeCommandPage),
      // Only apps with a private log have queries that need a higher role, and those refuse a watch.
      Watch: method('read', (reader, { query }) => watchPages(reader, query), encodeResultPage),
    },
  };
}
