import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src');
const metrics = mutantsOf('packages/raft-metrics/src');

/** Faults of the stream of metrics. */
export const METRICS: readonly Mutant[] = [
  metrics(
    'the-filter-of-metrics-is-ignored',
    'docs/reference/protocol.md: a sample has the requested metrics',
    'service/selection',
    'if (!this.hasMetric(family.metric)) continue;',
    '',
  ),
  metrics(
    'series-of-other-groups-are-reported',
    'docs/reference/protocol.md: a sample has the requested metrics',
    'service/selection',
    'group === undefined || this.#groups.has(group)',
    'group !== undefined || this.#groups.has(String(group))',
  ),
  metrics(
    'a-sample-of-metrics-is-made-ahead-of-demand',
    'rule 18, port: the next item is made when the last one was taken',
    'service/metrics-service',
    'for (let isFirst = true, due = 0; ; isFirst = false) {\n        const wait = due - this.#clock.now();\n        if (!isFirst && wait > 0) await waitFor(this.#clock, wait, signal);',
    'let ahead = this.#sample(selection, this.#clock.now(), true);\n      for (let isFirst = true, due = 0; ; isFirst = false) {\n        if (!isFirst) {\n          const kept = ahead;\n          ahead = this.#sample(selection, this.#clock.now() + interval, false);\n          yield kept;\n          await waitFor(this.#clock, due - this.#clock.now(), signal);\n        }',
  ),
  metrics(
    'a-slow-reader-of-metrics-gets-all-that-it-missed',
    'docs/reference/protocol.md: fewer samples, and newer ones',
    'service/metrics-service',
    'due = now + interval;',
    'due = (isFirst ? now : due) + interval;',
  ),
  metrics(
    'watchers-of-metrics-are-not-bounded',
    'rule 18',
    'service/metrics-service',
    'if (this.#watchers >= this.#maxWatchers)',
    'if (this.#watchers >= 2 * this.#maxWatchers)',
  ),
  metrics(
    'metrics-watcher-keeps-its-slot',
    'rule 18',
    'service/metrics-service',
    '      this.#watchers--;',
    '      this.#watchers -= signal.aborted ? 1 : 0;',
  ),
  metrics('metrics-interval-is-not-bounded', 'rule 18', 'service/metrics-service', 'interval < MIN_INTERVAL || ', ''),
  core(
    'a-wait-that-is-ended-leaves-its-timer',
    'section 5: close() ends everything it began',
    'node/wait-for',
    '      timer.cancel();\n',
    '',
  ),
];
