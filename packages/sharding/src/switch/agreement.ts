import type { ServiceView } from '../survey/service-view.js';

/** Why the logs of calls of a service cannot end now, for people: rule 1 of service-switch.ts. */
export function switchObstacles(view: ServiceView, version: number): string[] {
  const { hosts, shards, isRestoring } = view.map;
  const ofHosts = Object.keys(hosts).flatMap((id) => hostObstacles(view, id, version).map((text) => `${id} ${text}`));
  if (ofHosts.length > 0) return ofHosts;
  if (isRestoring === true) return ['a backup is being restored'];
  const groups = [...new Set(shards.map(({ group }) => group))];
  return groups.flatMap((id) => groupObstacles(view, id, version).map((text) => `group ${id} ${text}`));
}

function hostObstacles(view: ServiceView, id: string, version: number): readonly string[] {
  const host = view.host(id);
  if (host === undefined) return [`does not respond (if it is gone for good, run "raftctl remove ${id}")`];
  const { app } = host;
  if (app?.endsCalls !== true) return ['runs a release before 0.5.0: upgrade it'];
  if (app.version !== version) return [`runs version ${app.version} of the app, and another host version ${version}`];
  return app.obstacles.map((text) => `has found that ${text}`);
}

function groupObstacles(view: ServiceView, id: string, version: number): string[] {
  const leader = view.leader(id);
  // A later leader may have appended an upgrade that this one lacks.
  const isDeposed = Object.keys(view.map.hosts).some(
    (host) => (view.replica(id, host)?.term ?? 0) > (leader?.term ?? 0),
  );
  if (leader?.log?.leads !== true || isDeposed) return ['has no leader'];
  return leader.log.version === version ? [] : [`has version ${leader.log.version}, and the hosts run ${version}`];
}
