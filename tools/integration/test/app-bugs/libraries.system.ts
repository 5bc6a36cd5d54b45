import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { Decimal } from 'decimal.js';
import { defineApp, start, Table } from 'lolraft';
import { describe, it } from 'mocha';
import { destination, pino } from 'pino';
import winston from 'winston';
import { failure } from './service.js';

describe('the libraries of a program', function () {
  this.timeout(300_000);

  it('work as before after a hundred calls have exceeded their limit within them', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-libraries-'));
    const [pinoFile, winstonFile] = [path.join(folder, 'pino'), path.join(folder, 'winston')];
    const pinoStream = destination({ dest: pinoFile, sync: true });
    const first = pino(pinoStream);
    const second = winston.createLogger({ transports: new winston.transports.File({ filename: winstonFile }) });
    const tag = /#(\w+)/g;
    const tagsOf = (text: string) => {
      const tags: string[] = [];
      for (let match = tag.exec(text); match !== null; match = tag.exec(text)) tags.push(match[1]!);
      return tags;
    };
    let cleanups = 0;
    const app = defineApp({
      name: 'shop',
      timeLimits: { query: 50 },
      state: () => ({ rows: new Table() }),
      commands: {
        save() {
          first.info('saved');
          second.info('saved');
          return [new Decimal('19.99').div(2).toFixed(2), tagsOf('#b')];
        },
      },
      queries: {
        report({ rows }, attempt: number) {
          try {
            while (!rows.has('missing')) {
              first.info({ attempt });
              second.info('again');
              new Decimal(1.0001).pow(123.45);
              tagsOf('#a '.repeat(1_000));
            }
          } finally {
            cleanups++;
          }
        },
      },
    });
    const members = { n1: 'ws://127.0.0.1:0' };
    const node = await start({ app, id: 'n1', members, folder: path.join(folder, 'n1'), log: () => undefined });
    try {
      for (let attempt = 0; attempt < 100; attempt++)
        expect(await failure(node.queries.report(attempt))).to.include('TIME_LIMIT_EXCEEDED');
      expect([cleanups, await node.commands.save()]).to.deep.equal([100, ['10.00', ['b']]]);
      for (const file of [pinoFile, winstonFile])
        await until(() => readFileSync(file, 'latin1').includes('saved'), `${file} has the last line`);
    } finally {
      await node.close();
      second.close();
      pinoStream.end();
      rmSync(folder, { recursive: true });
    }
  });
});
