import type { AppStatus } from '@lolraft/app';
import type { AppReport, CallCount } from '@lolraft/app/internal';
import type { AppOverview } from '@lolraft/raft-client/internal';

/** What one node knows of its declared app, with or without shards. */
export interface LocalApp {
  localStatus(): AppStatus;
  localReport(): AppReport;
  localCalls(): readonly CallCount[];
}

/** For the status page, which omits the functions that nothing has called. */
export function appOverview(local: LocalApp): AppOverview {
  const { name, version, members, tasks } = local.localReport();
  return {
    name,
    version,
    members,
    calls: local.localCalls().filter(({ calls }) => calls > 0),
    tasks: tasks.filter(({ pending, failed }) => pending + failed > 0),
  };
}
