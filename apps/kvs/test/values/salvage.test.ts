import { rejects } from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Command, Relation } from '@lolraft/kvs-client';
import { encodeCommand, encodeQuery } from '@lolraft/kvs-client/internal';
import { AppFailedError, CorruptionError, crc32c } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { asEtcdError } from '../../src/api/etcd/failures.js';
import { httpStatusOf } from '../../src/api/etcd/gateway/http-status.js';
import { kvsFailure } from '../../src/api/http/failures.js';
import { KvsApp } from '../../src/machine/app.js';
import { DamagedValueError, ResponseLostError } from '../../src/machine/values/salvage.js';
import { WatchHub } from '../../src/service/watch/watch-hub.js';
import type { WatchedChange } from '../../src/service/watch/watched-change.js';
import { encodeKeys, selectKeys } from '../../src/shards/moved-keys.js';
import { bytes, del, put, range, txn, when } from '../support/requests.js';
import { applyTo, bytesOf, Replica } from './support.js';

const ALL = { from: '', to: undefined };

async function salvaging(value = 'v'.repeat(2000)): Promise<Replica> {
  const replica = await Replica.start();
  replica.apply(put('bad', value), put('good', 'v'));
  const checkpoint = await replica.checkpoint();
  for (const file of replica.files) writeFileSync(file, 'x', { flag: 'r+' });
  for (const mark of ['damaged', 'salvage']) writeFileSync(path.join(replica.folder, mark), '');
  await replica.restart(checkpoint);
  return replica;
}

describe('a damaged value, with the file "salvage"', function () {
  this.timeout(60_000);

  it('fails only its reads, until the file is deleted', async () => {
    using replica = await salvaging();
    const read = (): unknown => replica.app.query(encodeQuery(range('bad')));
    expect(read).to.throw(CorruptionError);
    expect(() => replica.app.query(encodeQuery(range('a', 'z')))).to.throw(CorruptionError);
    expect(() => encodeKeys(replica.app.store, ALL, 1)).to.throw(CorruptionError);
    expect(selectKeys(replica.app.store, ALL, 1).next).to.equal('good');
    await rejects(bytesOf(replica.app.snapshot()), CorruptionError);
    expect(replica.damage).to.have.length(0);
    rmSync(path.join(replica.folder, 'salvage'));
    expect(read).to.throw(CorruptionError);
    expect(replica.damage).to.have.length(1);
  });

  const ifValue = (relation: Relation, letter: string): Command =>
    txn([when('bad', relation, { field: 'value', value: bytes(letter.repeat(2000)) })], [put('then')], [put('else')]);
  const commands: [string, Command, isLost: boolean][] = [
    ['a put with prevKv', put('bad', 'v', true), true],
    ['a delete with prevKv', del('a', 'z', true), true],
    ['a transaction that reads it', txn([], [put('a'), range('bad'), put('z')]), true],
    ['a guarded put', { type: 'guarded', guard: { name: 'g', token: 7 }, change: put('bad', 'v', true) }, true],
    ['a rejected put', { ...put('bad', 'v', true), lease: 9 }, false],
    ['a put that keeps it', { ...put('bad', ''), keepValue: true }, false],
    ['= with the same value', ifValue('=', 'v'), false],
    ['= with another value', ifValue('=', 'w'), false],
    ['!= with the same value', ifValue('!=', 'v'), false],
    ['!= with another value', ifValue('!=', 'w'), false],
    ['< with the same value', ifValue('<', 'v'), false],
  ];
  for (const [name, command, isLost] of commands)
    it(`has the state of an intact replica after ${name}`, async () => {
      using replica = await salvaging();
      const intact = new KvsApp();
      for (const each of [put('bad', 'v'.repeat(2000)), put('good', 'v')]) applyTo(intact, each);
      const [response, expected] = [replica.app, intact].map(
        (app) => app.apply([{ index: 9, term: 1, time: 0, payload: encodeCommand(command) }])[0],
      );
      expect(response).to.deep.equal(isLost ? replica.app.comparison.lostResponse : expected);
      await replica.restart(await replica.checkpoint());
      expect(await bytesOf(replica.app.comparison.state!())).to.deep.equal(await bytesOf(intact.comparison.state!()));
    });

  it('stops the group at a command that needs its order, and at any reading command without the file', async () => {
    using replica = await salvaging();
    expect(() => replica.apply(ifValue('<', 'w'))).to.throw(AppFailedError);
    rmSync(path.join(replica.folder, 'salvage'));
    for (const command of [put('bad', 'v', true), ifValue('=', 'v')])
      expect(() => replica.apply(command)).to.throw(AppFailedError);
  });

  it('keeps a new command that compares it out of the log', async () => {
    using replica = await salvaging();
    const validate = (key: string, end?: string) => (): void => {
      const inner = txn([when(key, '=', { field: 'value', value: bytes('v') }, end)], [put('then')]);
      replica.app.validate(encodeCommand(txn([], [], [inner])));
    };
    expect(validate('bad')).to.throw(CorruptionError);
    expect(validate('a', 'z')).to.throw(CorruptionError);
    expect(validate('a')).to.not.throw();
  });

  it('limits the bytes that the leader reads to check a command', async () => {
    using replica = await salvaging();
    replica.apply(put('large', 'v'.repeat(2 ** 20)));
    const comparisons = Array.from({ length: 33 }, () => when('large', '!=', { field: 'value', value: bytes('') }));
    const payload = encodeCommand(txn(comparisons, [put('then')]));
    expect(() => replica.app.validate(payload)).to.throw('compare at most');
  });

  it('does not take values for equal because each ends with its own checksum', async () => {
    const framed = (letter: string): Buffer => {
      const value = Buffer.alloc(2004, letter);
      value.writeUInt32LE(crc32c(value, 0, 2000), 2000);
      return value;
    };
    using replica = await salvaging(framed('v').toString('latin1'));
    const command = txn([when('bad', '=', { field: 'value', value: framed('w') })], [put('then')]);
    expect(() => replica.apply(command)).to.throw(AppFailedError);
  });

  it('is left out of a move if the file "drop-damaged" lists its key', async () => {
    using replica = await salvaging();
    const { store } = replica.app;
    const list = path.join(replica.folder, 'drop-damaged');
    writeFileSync(list, '6261\n62616464\n');
    expect(() => encodeKeys(store, ALL, 10_000)).to.throw(CorruptionError);
    writeFileSync(list, '\uFEFF626164\r\n\r\n676F6F64\r\n');
    expect(encodeKeys(store, ALL, 10_000)).to.deep.equal(encodeKeys(store, { ...ALL, from: 'good' }, 10_000));
    expect(replica.warnings.join()).to.include('a move drops the key "bad"');
  });

  it("has errors of its own in HTTP and etcd's API", () => {
    expect(kvsFailure(new ResponseLostError())).to.nested.include({ status: 424, 'body.code': 'RESPONSE_LOST' });
    expect(httpStatusOf(asEtcdError(new ResponseLostError()).code)).to.equal(424);
    expect(asEtcdError(new ResponseLostError()).message).to.include('the command has run');
    expect(asEtcdError(new DamagedValueError('/a/path')).message)
      .to.include('is damaged')
      .and.not.include('/a/path');
  });

  for (const size of [2000, 200_000])
    for (const error of ['DamagedValueError', 'ClosedError'])
      it(`ends only the watches that read its ${size} bytes, with ${error}`, async () => {
        using replica = await salvaging('v'.repeat(size));
        if (error === 'ClosedError') replica.durable.close();
        const hub = new WatchHub(() => replica.app.store);
        const encoder = ({ kv }: WatchedChange): unknown => kv;
        const seen = ['', '', 'good'].map((from) => {
          const events: unknown[] = [];
          hub.begin(
            { bounds: { from, to: undefined }, from: 2 },
            {
              encoder,
              take({ changes, revision }) {
                changes.forEach(encoder);
                events.push(revision);
                return changes.length;
              },
              compacted: () => expect.fail(),
              failed: ({ name }) => void events.push(name),
            },
          );
          return events;
        });
        await until(() => seen.every(({ length }) => length > 0), 'each watch has a result');
        expect(seen).to.deep.equal([[error], [error], [3]]);
      });
});
