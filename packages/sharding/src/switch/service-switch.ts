// Ends the logs of calls of a sharded declared app, from the leader of the directory. The rules:
//
// 1. Nothing changes until every host, also one without replicas, runs this release with the same version of the app
//    and reports no obstacle, and every shard has that version. Until then, a rollback to 0.4.0 works.
// 2. At least one host then saves a backup of all shards that 0.4.0 restores.
// 3. All groups are raised to `LAST_VERSION_SINCE`, the directory last, because new groups begin with its version.
// 4. The map gets the version, first as a proposal. A host migrates no group before it has read the map, and none
//    beyond that version. So if rule 1 still holds in a survey that began after the proposal, no group ever passes it.
// 5. Only then is the version final. Each group ends its own log, once it has that version and is in no move.
//
// Each step depends only on the map and the reports, so another coordinator can take over at any moment.
import type { DirectoryClient } from '../client/directory-client.js';
import type { GroupClients } from '../client/group-clients.js';
import { LAST_VERSION_SINCE, type ShardMap } from '../directory/shard-map.js';
import type { AppBuild, ShardLog } from '../survey/reports.js';
import { ServiceView } from '../survey/service-view.js';
import { survey } from '../survey/survey.js';
import { switchObstacles } from './agreement.js';

export interface ServiceSwitchDeps {
  readonly directory: Pick<DirectoryClient, 'read' | 'change'>;
  readonly groups: Pick<GroupClients, 'call'>;
  /** The app build of this host. */
  readonly build: () => AppBuild;
  /** Rule 2. Resolves with what the switch waits for, if no host has a backup. @throws {RaftError} */
  readonly saveBackups: (map: ShardMap, signal: AbortSignal) => Promise<string | undefined>;
  /** Gets each obstacle at each survey. */
  readonly onObstacle: (obstacle: string) => void;
}

function logsOf(view: ServiceView): ShardLog[] {
  const { groups, hosts } = view.map;
  return Object.keys(groups).flatMap((id) => Object.keys(hosts).flatMap((host) => view.replica(id, host)?.log ?? []));
}

export class ServiceSwitch {
  /** What the switch has waited for at the last survey. */
  obstacles: readonly string[] = [];
  readonly #deps: ServiceSwitchDeps;

  constructor(deps: ServiceSwitchDeps) {
    this.#deps = deps;
  }

  /** Takes the next step, if there is one. @returns whether the map has changed. @throws {RaftError} */
  async advance(known: ServiceView, signal: AbortSignal): Promise<boolean> {
    const { directory, groups, build, saveBackups } = this.#deps;
    const logs = logsOf(known);
    // A service that is new or restored may have begun below that version, and 0.4.0 cannot run it.
    const hasChanges = logs.some(({ hasCalls }) => !hasCalls);
    if (hasChanges || known.map.lastVersion !== undefined) await this.#raise(known);
    const isDue = known.map.lastVersion?.isFinal !== true && logs.some(({ hasCalls }) => hasCalls);
    if (!isDue) this.obstacles = [];
    if (!isDue || !build().endsCalls) return false;
    const { version } = build();
    if (!this.#isFree(switchObstacles(known, version))) return false;
    this.obstacles = hasChanges ? [] : ['the hosts save their backups'];
    const problem = hasChanges ? undefined : await saveBackups(known.map, signal);
    const mayGoOn = (obstacles: readonly string[]): boolean => !signal.aborted && this.#isFree(obstacles);
    if (!mayGoOn(problem === undefined ? [] : [problem])) return false;
    const map = await directory.read();
    const view = new ServiceView(map, await survey(map, groups));
    if (!mayGoOn(switchObstacles(view, version))) return false;
    await this.#raise(view);
    const isFinal = map.lastVersion?.version === version;
    await directory.change({ type: 'lastVersion', version, isFinal, expected: map.epoch });
    return true;
  }

  #isFree(obstacles: readonly string[]): boolean {
    this.obstacles = obstacles;
    for (const obstacle of obstacles) this.#deps.onObstacle(obstacle);
    return obstacles.length === 0;
  }

  /** Rule 3. A group without a leader is raised after a later survey. */
  async #raise(view: ServiceView): Promise<void> {
    const { map } = view;
    const isLow = (id: string): boolean =>
      (view.leader(id)?.leadership?.clusterVersion ?? Infinity) < LAST_VERSION_SINCE;
    const low = Object.keys(map.groups).filter(isLow);
    for (const id of [...low.filter((each) => each !== map.directory), ...low.filter((each) => each === map.directory)])
      await this.#deps.groups.call(id, map, (client) => client.raiseClusterVersion(LAST_VERSION_SINCE));
  }
}
