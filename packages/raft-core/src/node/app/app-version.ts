// The node's part of the rules in `model/app-version.ts`.
import { warnOnce } from '../../internal/warn-once.js';
import {
  APP_VERSION_SERVICE,
  APP_VERSION_SINCE,
  checkWantedAppVersion,
  isAppVersion,
  MAX_APP_VERSION,
} from '../../model/app-version.js';
import { membersOf } from '../../model/configuration.js';
import { AppVersionError, InvalidArgumentError } from '../../model/errors.js';
import { groupId, type GroupId, type NodeId } from '../../model/ids.js';
import { PeerTopic } from '../../model/messages.js';
import { requireClusterVersion } from '../../model/versions.js';
import type { Consensus } from '../../consensus/consensus.js';
import type { RaftApp } from '../../ports/app.js';
import type { MountedService } from '../../ports/mounted-service.js';
import type { HostServices } from '../host/host-services.js';

/** The app's `version`. Read it only once, before `install`: an app may use the name otherwise, as for a counter. */
export function statedVersionOf({ version = 0 }: Pick<RaftApp, 'version'>): number {
  if (isAppVersion(version)) return version;
  warnOnce(
    `the app's version counts as 0, because it is no whole number up to ${MAX_APP_VERSION}`,
    'make it one, or rename the field',
  );
  return 0;
}

/** The response to `PeerTopic.AppVersion`. */
export function encodeStatedVersion({ state }: Consensus): Uint8Array {
  return new TextEncoder().encode(String(state.identity.appVersion ?? 0));
}

interface RaiseDeps {
  readonly id: GroupId;
  readonly host: Pick<HostServices, 'requests'>;
  readonly consensus: Consensus;
}

/** Rule 2: the leader checks that every member responds and states `version` or higher. @throws {RaftError} */
export async function checkAppVersionRaise({ id: group, host, consensus }: RaiseDeps, version: number): Promise<void> {
  checkWantedAppVersion(version);
  const { configuration, identity, options } = consensus.state;
  if ((identity.appVersion ?? 0) === 0)
    throw new InvalidArgumentError(
      `the app of group ${group} states no version at its leader ${identity.node}: deploy a RaftApp with "version" ` +
        'first. Declared apps and shards have their own versions, and need no raise',
    );
  requireClusterVersion(APP_VERSION_SINCE, configuration.clusterVersion, 'an app version');
  const request = { topic: PeerTopic.AppVersion, payload: new Uint8Array() };
  const obstacleOf = async (id: NodeId): Promise<string[]> => {
    const response =
      id === identity.node
        ? encodeStatedVersion(consensus)
        : await host.requests.request(id, group, request, options.electionTimeoutMin);
    if (response === undefined) return [`${id} does not respond`];
    const stated = Number(new TextDecoder().decode(response));
    return stated >= version ? [] : [`${id} states ${stated}`];
  };
  const obstacles = (await Promise.all(membersOf(configuration).map(({ id }) => obstacleOf(id)))).flat();
  if (obstacles.length > 0)
    throw new AppVersionError(
      `not every member has app version ${version}: ${obstacles.join(', ')}. Run that build on each, or remove it`,
    );
}

type Raise = (group: GroupId, version: number) => Promise<{ readonly index: number }>;

/** The server of `RaftClient.raiseAppVersion`. */
export function appVersionService(raise: Raise): MountedService {
  const handle = async (request: Uint8Array): Promise<Uint8Array> => {
    const { group, version } = parseRequest(request);
    return new TextEncoder().encode(JSON.stringify(await raise(groupId(group), version)));
  };
  return { name: APP_VERSION_SERVICE, methods: { Raise: { kind: 'unary', role: 'admin', handle } } };
}

function parseRequest(request: Uint8Array): { readonly group: string; readonly version: number } {
  try {
    const { group, version } = JSON.parse(new TextDecoder().decode(request)) as ReturnType<typeof parseRequest>;
    return { group, version };
  } catch {
    throw new InvalidArgumentError('the request must be a JSON object with group and version');
  }
}
