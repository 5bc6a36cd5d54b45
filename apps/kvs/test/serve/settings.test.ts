import { readFileSync } from 'node:fs';
import path from 'node:path';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { Setting } from '@lolraft/cli/serve';
import { environmentName as nameOf, settingsOf } from '@lolraft/cli/serve/internal';
import { checkSettings as check } from '@lolraft/cli/node';
import { KVS } from '../../src/node-app.js';

const SETTINGS = settingsOf(KVS);
const checkSettings = (input: Readonly<Record<string, unknown>>) => check(KVS, input);
const environmentName = (setting: Pick<Setting, 'flag'>): string => nameOf(KVS.variables, setting);
const MEMBERS = 'n1=ws://127.0.0.1:7001,n2=ws://127.0.0.1:7002';

describe('settings of kvs serve', () => {
  it('need an id and the members, and have a default for all else', () => {
    const settings = checkSettings({ id: 'n2', members: MEMBERS });
    expect(settings).to.include({
      id: 'n2',
      dataDir: 'data/n2',
      listen: '127.0.0.1:7002',
      initial: 'new',
      // The storage engine is taken from the directory.
      storage: undefined,
      snapshots: `dir:${path.normalize('data/n2/snapshots')}`,
      snapshotEntries: 1_000_000,
      s3PathStyle: false,
      logLevel: 'info',
    });
    expect(settings.groups).to.deep.equal(['main']);
    expect(settings.members).to.deep.equal([
      { id: 'n1', address: 'ws://127.0.0.1:7001' },
      { id: 'n2', address: 'ws://127.0.0.1:7002' },
    ]);
  });

  it('are the same as strings from flags and environment, and as values from a file', () => {
    const texts = checkSettings({ id: 'n1', members: MEMBERS, maxValueBytes: '1000', groups: 'a, b' });
    const values = checkSettings({
      id: 'n1',
      members: { n1: 'ws://127.0.0.1:7001', n2: 'ws://127.0.0.1:7002' },
      maxValueBytes: 1000,
      groups: ['a', 'b'],
    });
    expect(texts).to.deep.equal(values);
  });

  it('of a node that joins need the id of the cluster, and where to listen', () => {
    const cluster = '0123456789abcdef'.repeat(2);
    const joining = { id: 'n4', clusterId: cluster, listen: '127.0.0.1:7004' };
    expect(checkSettings(joining)).to.deep.include({ clusterId: cluster, initial: 'existing', members: [] });
    expect(() => checkSettings({ ...joining, initial: 'new' })).to.throw(InvalidArgumentError, /for nodes that join/);
    expect(() => checkSettings({ ...joining, clusterId: 'demo' })).to.throw(InvalidArgumentError, /cluster id "demo"/);
    expect(() => checkSettings({ id: 'n4', clusterId: cluster })).to.throw(InvalidArgumentError, /listen/);
  });

  it('of a node that joins name current members instead of the initial ones', () => {
    const join = 'ws://127.0.0.1:7001, ws://127.0.0.1:7002';
    const settings = checkSettings({ id: 'n4', listen: '127.0.0.1:7004', join });
    expect(settings).to.include({ initial: 'existing', joinTimeout: 60_000, listen: '127.0.0.1:7004' });
    expect(settings.members).to.deep.equal([]);
    expect(settings.join).to.deep.equal(['ws://127.0.0.1:7001', 'ws://127.0.0.1:7002']);
    expect(checkSettings({ id: 'n4', listen: '127.0.0.1:7004', join: join.split(', ') })).to.deep.equal(settings);
    const refused: [object, RegExp][] = [
      [{ id: 'n4', join }, /listen must say/],
      [{ id: 'n4', listen: 'x:1', join, members: 7 }, /members must be a list/],
      [{ id: 'n4', listen: 'x:1', join, clusterId: 'c'.repeat(32) }, /clusterId does not go with join/],
      [{ id: 'n4', listen: 'x:1', join, initial: 'new' }, /initial does not go with join/],
      [{ id: 'n4', listen: 'x:1', join: 'n1=ws://127.0.0.1:7001' }, /an address of join/],
      [{ id: 'n4', listen: 'x:1', join, advertise: 'localhost:1' }, /advertise cannot be used/],
      [{ id: 'n4', listen: 'x:1', join, insecure: 'yes' }, /insecure must be/],
      [{ id: 'n4', listen: 'x:1', join, httpNames: 'kvs:9464' }, /httpNames must be/],
      [{ id: 'n4', listen: 'x:1', join: 7 }, /join must be a list/],
      [{ id: 'n4', listen: 'x:1', join, joinTimeout: '0' }, /joinTimeout/],
    ];
    for (const [input, message] of refused)
      expect(() => checkSettings({ ...input })).to.throw(InvalidArgumentError, message);
  });

  it('that cannot work are refused by name', () => {
    const base = { id: 'n1', members: MEMBERS };
    const refused: [object, RegExp][] = [
      [{ members: MEMBERS }, /id/],
      [{ id: 'n1' }, /members is missing/],
      [{ ...base, id: '../n1' }, /node id/],
      [{ ...base, id: 'n9' }, /listen/],
      [{ ...base, members: 'n1=http://x' }, /address of member n1/],
      [{ ...base, members: 'n1=127.0.0.1:7001' }, /address of member n1 .* as in ws:\/\/127.0.0.1:7001/],
      [{ ...base, members: 7 }, /members/],
      [{ ...base, storage: 'sqlite' }, /storage must be one of wal, rocksdb, memory/],
      [{ ...base, maxValueBytes: '33554433' }, /maxValueBytes/],
      [{ ...base, maxValueBytes: '-1' }, /maxValueBytes/],
      [{ ...base, heartbeatInterval: 1.5 }, /heartbeatInterval/],
      [{ ...base, logLevel: 'loud' }, /logLevel/],
      [{ ...base, groups: 'a,../b' }, /group id/],
      [{ ...base, tlsCert: 'x.pem' }, /tlsKey/],
      [{ ...base, datadir: 'x' }, /no setting datadir/],
    ];
    for (const [input, message] of refused)
      expect(() => checkSettings({ ...input })).to.throw(InvalidArgumentError, message);
  });

  it('of continuous backup, and of a restore to a point, need an archive', () => {
    const base = { id: 'n1', members: MEMBERS };
    const backupTo = 's3://bucket/prefix?region=r';
    const settings = checkSettings({ ...base, backupTo, backupEvery: '2h', backupKeep: '3' });
    expect(settings).to.include({ backupTo, backupEvery: 7_200_000, backupKeep: 3 });
    expect(checkSettings({ ...base, backupTo, backupEvery: '1d', drainDelay: '1.5s' })).to.include({
      backupEvery: 86_400_000,
      drainDelay: 1_500,
    });
    expect(checkSettings({ ...base, restore: 'a', restoreBefore: '9', restoreCluster: '12' })).to.include({
      restoreBefore: 9,
      restoreCluster: '12',
    });
    for (const [input, message] of [
      [{ backupTo: 's3:bucket' }, /two slashes must follow s3:/],
      [{ backupTo, groups: 'main,eu' }, /--backup-to archives one group or shards, and --groups/],
      [{ backupEvery: '1h' }, /backupEvery needs backupTo/],
      [{ backupTo, backupEvery: 'daily' }, /backupEvery/],
      [{ backupTo, backupEvery: 24 }, /backupEvery must be a time with a unit/],
      [{ backupTo, backupKeep: '0' }, /backupKeep must be an integer from 1/],
      [{ restoreAt: '2020-01-31T12:00:00Z' }, /restoreAt needs restore/],
      [{ restore: 'a', restoreBefore: 'last' }, /restoreBefore must be an integer/],
    ] as const)
      expect(() => checkSettings({ ...base, ...input }), JSON.stringify(input)).to.throw(InvalidArgumentError, message);
  });

  it('each have an environment variable of their own', () => {
    expect(environmentName({ flag: '--data-dir <path>' })).to.equal('KVS_DATA_DIR');
    expect(new Set(SETTINGS.map(environmentName)).size).to.equal(SETTINGS.length);
  });

  it('of operations have defaults, bounds and combinations, and are in the reference', () => {
    const base = { id: 'n1', members: MEMBERS };
    expect(checkSettings(base)).to.include({
      httpListen: undefined,
      httpTls: 'off',
      statusPage: false,
      drainDelay: 0,
      drainTimeout: 2_000,
      shutdownTimeout: 20_000,
    });
    expect(checkSettings({ ...base, httpListen: '9464', drainDelay: '0' })).to.include({
      httpListen: '9464',
      drainDelay: 0,
    });
    const tls = { tlsCert: 'c', tlsKey: 'k' };
    for (const [input, message] of [
      [{ httpListen: 'nowhere' }, /host:port/],
      [{ statusPage: true }, /statusPage needs httpListen/],
      [{ statusPage: 'yes', httpListen: 9464 }, /statusPage must be one of true, false/],
      [{ httpTls: 'server' }, /httpTls needs tlsCert/],
      [{ httpTls: 'mutual', ...tls }, /mutual needs tlsCa/],
      [{ shutdownTimeout: 0 }, /shutdownTimeout must be a time from 1/],
      [{ drainDelay: -1 }, /drainDelay must be a time from 0/],
    ] as const)
      expect(() => checkSettings({ ...base, ...input }), JSON.stringify(input)).to.throw(InvalidArgumentError, message);
    const document = readFileSync(new URL('../../../../../docs/reference/generated/kvs.md', import.meta.url), 'utf8');
    for (const key of [
      'httpListen',
      'httpTls',
      'statusPage',
      'drainDelay',
      'drainTimeout',
      'shutdownTimeout',
      'logLevel',
    ]) {
      const setting = SETTINGS.find((each) => each.key === key) ?? { flag: '?' };
      const row = document.split('\n').find((line) => line.startsWith(`| \`${setting.flag.split(' ')[0] ?? ''} `));
      expect(row?.replaceAll('\\', ''), key).to.contain(`env: ${environmentName(setting)})`);
    }
  });

  it('of a member that listens elsewhere advertise its address among the members', () => {
    expect(checkSettings({ id: 'n1', members: MEMBERS }).advertise).to.equal(undefined);
    const listening = { id: 'n1', members: MEMBERS, listen: '0.0.0.0:7001' };
    expect(checkSettings(listening).advertise).to.equal('ws://127.0.0.1:7001');
    expect(checkSettings({ ...listening, advertise: 'ws://n1:1' }).advertise).to.equal('ws://n1:1');
  });
});
