import {
  DEFAULT_GROUP,
  Events,
  type HostEvents,
  RaftError,
  type RaftHost,
  StoreRefusedError,
  RemovedError,
} from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { createLog, type LogLevel } from '../../src/pino/logger.js';
import { HOST_LINES } from '../../src/log/host-lines.js';
import { logHost, logNode } from '../../src/log/log-host.js';
import { switchLevelOnSignal } from '../../src/pino/level-switch.js';

type Line = Readonly<Record<string, unknown>>;

function capture(level: LogLevel = 'trace') {
  const texts: string[] = [];
  const log = createLog({ level, node: 'n1', destination: { write: (line) => void texts.push(line) } });
  return { log, texts, lines: (): Line[] => texts.map((text) => JSON.parse(text) as Line) };
}

/** The log lines for the emitted events. */
function linesFor(emit: (events: Events<HostEvents>) => void): Line[] {
  const { log, lines } = capture();
  const events = new Events<HostEvents>();
  logHost({ events }, log);
  emit(events);
  return lines();
}

const group = DEFAULT_GROUP;
const n2 = 'n2' as HostEvents['peerUp']['peer'];

describe('the log', () => {
  it('has level, time and node on every line, as JSON', () => {
    const { log, lines, texts } = capture();
    log.warn({ group }, 'so it is');
    expect(texts[0]).to.match(/\n$/);
    const [line] = lines() as [Line];
    expect(line).to.include({ level: 'warn', node: 'n1', group: 'main', msg: 'so it is' });
    expect(new Date(String(line['time'])).toISOString()).to.equal(line['time']);
  });

  it('only warns of a refused replica of a host with shards, unless the replica has entries', () => {
    const { log, lines } = capture();
    const error = new StoreRefusedError('stop n1');
    for (const isBlank of [true, false]) {
      const events = new Events<HostEvents>();
      const groups = new Map([[group, { failure: error, isBlank }]]);
      logNode({ events, groups } as unknown as RaftHost, 'directory' as typeof group, true, log);
      events.emit('stopped', { group, error });
    }
    expect(lines().map(({ level }) => level)).to.deep.equal(['warn', 'fatal']);
    expect(JSON.stringify(lines()[0])).to.include('Keep it running').and.not.include('stop n1');
  });

  it('redacts secrets in named fields, URLs and error properties', () => {
    const { log, texts } = capture();
    const error = Object.assign(new Error('PUT https://user:hunter2@s3.example/bucket failed'), {
      request: { headers: { authorization: 'hunter2' } },
      secretAccessKey: 'hunter2',
    });
    log.info({ token: 'hunter2', settings: { clusterToken: 'hunter2', tlsKey: 'hunter2', password: 'hunter2' } }, 'x');
    log.error({ err: error }, 'x');
    log.error({ err: new RaftError('UNAVAILABLE', 'gone', { cause: error }) }, 'x');
    log.error({ err: 'ws://:hunter2@host' }, 'x');
    expect(texts).to.have.length(4);
    for (const text of texts) expect(text).to.contain('[redacted]').and.not.contain('hunter2');
    expect(JSON.parse(texts[2] ?? '')).to.have.nested.include({ 'err.code': 'UNAVAILABLE', 'err.type': 'RaftError' });
  });

  it('reports roles, leaders and members', () => {
    const member = (id: string) => ({ id: id as typeof n2, address: 'x', store: undefined });
    const lines = linesFor((events) => {
      events.emit('state', { group, role: 'follower', term: 3, leader: n2 });
      events.emit('configuration', {
        group,
        index: 7,
        configuration: {
          voters: [member('n1'), member('n3')],
          outgoing: [member('n1'), member('n2')],
          learners: [],
          clusterVersion: 10,
        } as never,
      });
    });
    expect(lines[0]).to.include({ level: 'info', msg: 'role', role: 'follower', term: 3, leader: 'n2' });
    expect(lines[1]).to.deep.include({ msg: 'configuration', index: 7, voters: ['n1', 'n3'], from: ['n1', 'n2'] });
    expect(lines[1]).to.include({ clusterVersion: 10 });
  });

  it('reports why a group has stopped: a removal as info, anything else as fatal', () => {
    const lines = linesFor((events) => {
      events.emit('stopped', { group, error: new RemovedError(n2) });
      events.emit('stopped', { group, error: new RaftError('APP_FAILED', 'oh') });
    });
    expect(lines.map(({ level, code }) => [level, code])).to.deep.equal([
      ['info', 'REMOVED'],
      ['fatal', 'APP_FAILED'],
    ]);
  });

  it('reports full and slow disks, and when space is free again', () => {
    const lines = linesFor((events) => {
      events.emit('diskSlow', { milliseconds: 512.4 });
      events.emit('diskFull', { full: true });
      events.emit('diskFull', { full: false });
    });
    expect(lines.map(({ level, milliseconds }) => [level, milliseconds])).to.deep.equal([
      ['warn', 512],
      ['error', undefined],
      ['info', undefined],
    ]);
  });

  it('warns of the same refusal only once until a peer connects', () => {
    const refusal = { reason: 'nobody', remote: 'ws://x' };
    const lines = linesFor((events) => {
      events.emit('connectionRefused', refusal);
      events.emit('connectionRefused', refusal);
      events.emit('connectionRefused', { ...refusal, reason: 'another' });
      events.emit('peerUp', { peer: n2 });
      events.emit('connectionRefused', refusal);
    });
    expect(lines.map(({ level }) => level)).to.deep.equal(['warn', 'debug', 'warn', 'info', 'warn']);
  });

  it('logs a repeated fault of a peer as an error only once for each connection', () => {
    const lines = linesFor((events) => {
      for (const why of ['x', 'y', 'x']) events.emit('peerFault', { group, peer: n2, why });
      events.emit('peerUp', { peer: n2 });
      events.emit('peerFault', { group, peer: n2, why: 'x' });
    });
    expect(lines.map(({ level }) => level)).to.deep.equal(['error', 'error', 'debug', 'info', 'error']);
  });

  it('writes no field that is not among those of its definition', () => {
    const samples: { readonly [K in keyof HostEvents]?: HostEvents[K] } = {
      state: { group, role: 'leader', term: 1, leader: n2 },
      peerUp: { peer: n2 },
      peerDown: { peer: n2, reason: 'x' },
      messagesDropped: { peer: n2, messages: 1 },
      peerFault: { group, peer: n2, why: 'x' },
      diskSlow: { milliseconds: 1 },
      diskFull: { full: true },
      snapshotTaken: { group, index: 1, size: 1, milliseconds: 1 },
      snapshotProgress: { group, from: n2, index: 1, received: 1, size: 1 },
      snapshotServed: { group, peer: n2, bytes: 1 },
      snapshotInstalled: { group, index: 1, size: 1, milliseconds: 1 },
      snapshotFailed: { group, what: 'take', error: new Error('x') },
      leadFailed: { group, name: 'schedule', index: 1, error: new Error('x') },
      groupChanged: { group, change: 'started' },
      groupMissing: { group, peer: n2, state: 'removed' },
      stopped: { group, error: new RaftError('APP_FAILED', 'x') },
    };
    for (const [event, sample] of Object.entries(samples)) {
      const [line, ...more] = linesFor((events) => {
        events.emit(event as keyof HostEvents, sample);
      }) as [Line, ...Line[]];
      expect(more).to.deep.equal([]);
      const { level, time, node, msg, ...fields } = line;
      expect([time, node].includes(undefined)).to.equal(false);
      const definition = HOST_LINES.find((each) => each.event === event && each.message === msg);
      expect(definition?.level, event).to.equal(level);
      expect(Object.keys(fields), event).to.have.members([...(definition?.fields ?? [])]);
    }
  });

  it('toggles its level on a signal', () => {
    const { log, texts } = capture('warn');
    const stop = switchLevelOnSignal(log);
    try {
      process.emit('SIGUSR2');
      log.debug('now');
      process.emit('SIGUSR2');
      log.debug('not any more');
      expect(log.level).to.equal('warn');
    } finally {
      stop();
    }
    expect(texts).to.have.length(2);
    expect(process.listenerCount('SIGUSR2')).to.equal(0);
  });
});
