import { makeDataFolder } from '@lolraft/tool-process-kit';
import { describe, it } from 'mocha';
import { expectAlerts, hasPromtool } from '../bad-days/promtool.js';

describe("the alerts, in one job for all pods with the chart's annotations", () => {
  /** The job `kubernetes-pods` of Prometheus's chart adds the namespace and the labels of the pod. */
  const pod = (namespace: string, release: string): Record<string, string> => ({
    [`${release}-0.${namespace}`]: `lol_problems{kind="",namespace="${namespace}",app_kubernetes_io_instance="${release}"} 0`,
  });

  it('report a release that is all down beside another one', function () {
    if (!hasPromtool) this.skip();
    const folder = makeDataFolder(undefined, 'alerts');
    const [db, jobs, staging] = [pod('shop', 'db'), pod('shop', 'jobs'), pod('staging', 'db')];
    const alerts = ['LolRaftAbsent'];
    try {
      expectAlerts(`${folder.path}/alerts.test.yml`, [
        { name: 'alone', before: db, after: {}, alerts },
        { name: 'beside another name', before: { ...db, ...jobs }, after: jobs, alerts },
        { name: 'beside another namespace', before: { ...db, ...staging }, after: staging, alerts },
        { name: 'both report', before: { ...db, ...jobs }, after: { ...db, ...jobs }, alerts: [] },
        { name: 'a pod has a new address', before: db, after: { moved: Object.values(db)[0]! }, alerts: [] },
      ]);
    } finally {
      folder.remove();
    }
  });
});
