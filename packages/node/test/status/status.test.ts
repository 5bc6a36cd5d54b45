import { runInNewContext } from 'node:vm';
import {
  type ClusterReport,
  type Problem,
  Progress,
  type ShardRow,
  stallProblems,
} from '@lolraft/raft-client/internal';
import { VirtualClock } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { SharedSurvey } from '../../src/problems/shared-survey.js';
import { html } from '../../src/status-page/view/html.js';
import { renderPage } from '../../src/status-page/view/page.js';

const HEALTHY: ClusterReport = { problems: [], summary: [], members: [] };

describe('the survey of the status page', () => {
  it('is shared by all viewers, and is neither awaited nor repeated while it hangs', async () => {
    const clock = new VirtualClock();
    let surveys = 0;
    using survey = new SharedSurvey(
      () => (++surveys === 1 ? Promise.resolve(HEALTHY) : new Promise(() => undefined)),
      clock,
    );
    await Promise.all(Array.from({ length: 100 }, () => survey.read()));
    expect(await survey.read()).to.deep.equal({ report: HEALTHY, isCurrent: true });
    await clock.advance(5_000);
    expect(surveys).to.equal(1);
    const overdue = survey.read();
    await clock.advance(1_000);
    expect(await overdue).to.deep.equal({ report: HEALTHY, isCurrent: false });
    await clock.advance(5_000);
    expect(await survey.read()).to.deep.equal({ report: undefined, isCurrent: false });
    expect(surveys).to.equal(2);
  });

  it('reports a backlog only while the replica makes no progress', () => {
    const progress = new Progress();
    const counts = [1, 2, 2, 3].map(
      (applied, i) =>
        stallProblems(progress, { ...HEALTHY, backlogs: [{ node: 'n1', group: 'g', applied }] }, i * 6_000).length,
    );
    expect(counts).to.deep.equal([0, 0, 1, 0]);
  });

  it('reports its own failure as a problem', async () => {
    using survey = new SharedSurvey(() => Promise.reject(new Error('refused')), new VirtualClock());
    expect((await survey.read()).report?.problems[0]).to.include({ severity: 'unknown', detail: 'refused' });
  });
});

describe('the HTML of the status page', () => {
  it('escapes markup, and spells out invisible characters', () => {
    expect(html`<b>${['<"\'&>', '\u202e\0é', 0, false]}</b>`.markup).to.equal(
      '<b>&#60;&#34;&#39;&#38;&#62;\\u{202e}\\u{0}é0</b>',
    );
  });

  it('reloads itself if its script fails', async () => {
    const page = renderPage({
      node: 'n1',
      otherPages: [],
      cluster: '',
      charts: [],
      time: new Date(),
      page: 1,
      report: HEALTHY,
    });
    let reloads = 0;
    // The empty window makes the script fail at its start, as a missing helper of a compiler does.
    const globals = {
      window: {},
      location: { reload: (): number => reloads++ },
      setTimeout: (run: () => void): void => run(),
    };
    const ended: unknown = runInNewContext(/<script>(.*)<\/script>/s.exec(page)?.[1] ?? '', globals);
    await Promise.allSettled([ended]);
    expect(reloads).to.equal(1);
  });

  it('stays small with 1,000 shards and problems, and keeps the worst problem', () => {
    const row = { from: '""', state: 'healthy', leader: 'n1', hosts: 'n1', replicas: '1 of 1', size: '0 B' } as const;
    const shards = Array.from({ length: 1_000 }, (_, i): ShardRow => ({ ...row, group: `g${i}` }));
    const problems = shards.map(
      (_, i): Problem => ({
        kind: 'check',
        advice: '',
        command: undefined,
        severity: i === 500 ? 'error' : 'warning',
        text: `p${i}`,
      }),
    );
    const render = (page: number): string =>
      renderPage({
        node: 'n1',
        otherPages: [],
        cluster: '',
        charts: [],
        time: new Date(),
        page,
        report: { ...HEALTHY, shards, problems },
      });
    expect(render(1)).to.contain('p500').and.contain('g49<').and.not.contain('g50<');
    expect(render(1).length).to.be.below(40_000);
    expect(render(99)).to.contain('g999').and.contain('Page 20 of 20');
  });
});
