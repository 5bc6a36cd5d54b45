// OpenTelemetry's processors create promises in the command that ends a span, some only for a full batch.
import { freePorts, LocalCluster, until } from '@lolraft/tool-process-kit';
import { ExportResultCode, type ExportResult } from '@opentelemetry/core';
import { OTLPLogExporter } from '@opentelemetry/exporter-logs-otlp-http';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { BatchLogRecordProcessor, LoggerProvider, SimpleLogRecordProcessor } from '@opentelemetry/sdk-logs';
import { BatchSpanProcessor, SimpleSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace';
import { expect } from 'chai';
import { type DeclaredNode, defineApp, start } from 'lolraft';
import { describe, it } from 'mocha';

const COMMANDS = 10_000;
const AT_ONCE = 500;
const PROCESSORS = {
  simple: [SimpleSpanProcessor, SimpleLogRecordProcessor],
  batch: [BatchSpanProcessor, BatchLogRecordProcessor],
} as const;

/** Returns whether an export has failed. Exporters tell that only to their processor. */
function observe<T>(exporter: { export(items: T, done: (result: ExportResult) => void): void }): () => boolean {
  const send = exporter.export.bind(exporter);
  let hasFailed = false;
  exporter.export = (items, done) =>
    send(items, (result) => {
      hasFailed ||= result.code === ExportResultCode.FAILED;
      done(result);
    });
  return () => hasFailed;
}

describe('commands that log and end spans', function () {
  this.timeout(240_000);

  for (const [kind, [SpanProcessor, LogProcessor]] of Object.entries(PROCESSORS))
    it(`all succeed and run once with ${kind} processors whose collector is down`, async () => {
      const [port, closedPort] = await freePorts(2);
      const options = (path: string) => ({ url: `http://127.0.0.1:${closedPort}/v1/${path}`, timeoutMillis: 500 });
      const [spans, records] = [new OTLPTraceExporter(options('traces')), new OTLPLogExporter(options('logs'))];
      const failures = [observe(spans), observe(records)];
      const traces = new TracerProvider({ spanProcessors: [new SpanProcessor({ exporter: spans })] });
      const logs = new LoggerProvider({ processors: [new LogProcessor({ exporter: records })] });
      let runs = 0;
      const app = defineApp({
        name: 'traced',
        state: () => ({ n: 0 }),
        commands: {
          add(state) {
            logs.getLogger('test').emit({ body: `run ${++runs}` });
            traces.getTracer('test').startSpan('add').end();
            return ++state.n;
          },
        },
        queries: { n: ({ n }) => n },
      });
      await using cluster = new LocalCluster<DeclaredNode<typeof app>>();
      cluster.members = { n1: `ws://127.0.0.1:${port}` };
      const node = cluster.adopt(await start({ ...cluster.options('n1'), app }));
      for (let sent = 0; sent < COMMANDS; sent += AT_ONCE)
        await Promise.all(Array.from({ length: AT_ONCE }, () => node.commands.add()));
      await until(() => failures.every((hasFailed) => hasFailed()), 'both exporters have failed');
      // The last exports fail too.
      await Promise.allSettled([traces.shutdown(), logs.shutdown()]);
      expect([await node.queries.n(), runs]).to.deep.equal([COMMANDS, COMMANDS]);
      expect(JSON.stringify(node.health())).not.to.include('after their end');
    });
});
