import type { LocalReport } from '@lolraft/app/internal';
import type { AppOverview } from '@lolraft/raft-client/internal';

/** What one node knows of its declared app, with or without shards. */
export interface LocalApp {
  localReport(): LocalReport;
}

/** For the status page, which omits the functions that nothing has called. */
export function appOverview(local: LocalApp): AppOverview {
  const { name, version, migrations, members, calls, errors, tasks } = local.localReport();
  return {
    name,
    version,
    migrations,
    members: migrations === undefined ? members : {},
    calls: calls.filter((count) => count.calls > 0),
    errors,
    tasks,
  };
}
