import { type Command, QUOTA_EXCEEDED } from '@lolraft/kvs-client';
import { encodeCommand } from '@lolraft/kvs-client/internal';
import { AppError, InvalidArgumentError, type StoredSnapshot } from '@lolraft/raft-core';
import { expect } from 'chai';
import { beforeEach, describe, it } from 'mocha';
import { KvsApp } from '../src/machine/app.js';
import { defaultQuotaBytes, quotaWithin } from '../src/machine/quota.js';
import { compact, del, put, range, txn, when } from './support/requests.js';

const QUOTA = 100_000;
let app: KvsApp;
let warnings: string[];
let index: number;

beforeEach(() => {
  warnings = [];
  index = 0;
  app = new KvsApp({ quotaBytes: QUOTA, onWarning: (text) => warnings.push(text) });
});

const validate = (command: Command) => app.validate(encodeCommand(command));
const apply = (command: Command) =>
  app.apply([{ index: ++index, term: 1, time: 0, payload: encodeCommand(command) }])[0];

function isRefused(command: Command): boolean {
  try {
    validate(command);
    return false;
  } catch (error) {
    expect(error)
      .to.be.instanceOf(AppError)
      .and.include({ appCode: QUOTA_EXCEEDED, outcome: 'not_applied', retryable: false });
    expect((error as Error).message).to.match(/delete keys and compact.*--quota-bytes/);
    return true;
  }
}

/** Puts until a put is rejected. Returns how many were accepted. */
function fill(): number {
  for (let i = 0; ; i++) {
    const command = put(`key${i}`);
    if (isRefused(command)) return i;
    apply(command);
  }
}

describe('the quota of the state', () => {
  it('rejects puts until there is free space, and accepts commands that free some', () => {
    const keys = fill();
    expect(keys).to.be.within(QUOTA / 300, QUOTA / 150);
    const full: Command[] = [
      put('key0', 'changed'),
      txn([when('a', '=', { field: 'version', number: 0 })], [del('key0')], [put('b')]),
      { type: 'guarded', guard: { name: 'lock', token: 1 }, change: put('a') },
    ];
    expect(full.map(isRefused)).to.deep.equal([true, true, true]);
    const free: Command[] = [
      del('key0', 'key9'),
      txn([], [range('a'), del('a')]),
      compact(2),
      { type: 'setRetention', revisions: 1, bytes: 1 },
    ];
    expect(free.map(isRefused)).to.deep.equal([false, false, false, false]);
    apply(del('k', 'l'));
    expect(isRefused(put('a')), 'the history still uses the quota').to.equal(true);
    apply(compact(app.store.revision));
    expect(isRefused(put('a'))).to.equal(false);
  });

  it('counts commands that are admitted but not applied yet', () => {
    let admitted = 0;
    while (admitted < 1_000 && !isRefused(put(`key${admitted}`))) admitted++;
    expect(admitted).to.be.within(QUOTA / 300, QUOTA / 150);
    for (let i = 0; i < admitted; i++) apply(del(`key${i}`));
    expect(isRefused(put('a')), 'other commands are applied').to.equal(true);
    for (let i = 0; i < admitted / 2; i++) apply(put('same'));
    apply(compact(app.store.revision));
    expect(isRefused(put('a'))).to.equal(false);
  });

  it('does not stop commands that are already in the log', () => {
    fill();
    const { size } = app.store;
    for (let i = 0; i < 100; i++) apply(put(`more${i}`));
    expect(app.store.size).to.equal(size + 100);
    expect([del('key0'), compact(2)].map(isRefused), 'far over it').to.deep.equal([false, false]);
  });

  it('warns once when nearly full and once when full, and again after the use has dropped', () => {
    // The retention is minimal, because a leader compacts history before it refuses a put.
    const retention: Command = { type: 'setRetention', revisions: 1, bytes: 1 };
    apply(retention);
    const keys = Math.floor(fill() * 0.7);
    expect(warnings).to.have.lengthOf(2);
    expect(warnings[0]).to.match(/nearly full.*--quota-bytes/);
    expect(warnings[1]).to.match(/is full.*--quota-bytes/);
    apply(del('k', 'l'));
    apply(compact(app.store.revision));
    for (let i = 0; i < keys; i++) apply(put(`key${i}`));
    expect(warnings).to.have.lengthOf(2);
    fill();
    expect(warnings).to.have.lengthOf(4);
  });

  it('shows a small store as full if it refuses an ordinary put, but not while it is empty', () => {
    for (const quotaBytes of [2_000, 10_000, 25_000, 100_000, 300_000])
      for (const size of [10, 700, 4_000].filter((each) => each < quotaBytes / 2)) {
        warnings = [];
        app = new KvsApp({ quotaBytes, onWarning: (text) => warnings.push(text) });
        apply({ type: 'setRetention', revisions: 1, bytes: 1 });
        expect(warnings).to.deep.equal([]);
        for (let i = 0; !isRefused(put(`key${i}`, 'x'.repeat(size))); i++) apply(put(`key${i}`, 'x'.repeat(size)));
        expect(warnings.join(), `values of ${size} bytes in ${quotaBytes}`).to.include('is full');
      }
  });

  it('counts values too', () => {
    app = new KvsApp({ quotaBytes: 1_000_000, onWarning: (text) => warnings.push(text) });
    const large = 'x'.repeat(100_000);
    let admitted = 0;
    const refusal = (): string => {
      try {
        for (; admitted < 100; admitted++) {
          validate(put(`key${admitted}`, large));
          apply(put(`key${admitted}`, large));
        }
        return 'none';
      } catch (error) {
        expect(error).to.include({ appCode: QUOTA_EXCEEDED });
        return (error as Error).message;
      }
    };
    expect(refusal()).to.match(/delete keys and compact.*--quota-bytes/);
    expect(admitted).to.be.within(8, 11);
    expect(warnings.join()).to.include('--quota-bytes');
    apply(del('k', 'l'));
    apply(compact(app.store.revision));
    expect(() => validate(put('a'))).to.not.throw();
  });

  it('leaves memory for a second state and for the process by default', () => {
    const quotas = [128, 512, 1_024, 2_048, 8_192].map((memory) => quotaWithin(memory * 2 ** 20) / 2 ** 20);
    expect(quotas).to.deep.equal([16, 128, 320, 704, 3_776]);
  });

  it('allows installing a larger snapshot, and then accepts deletes', async () => {
    fill();
    const view = app.snapshot();
    const { size } = app.store;
    warnings = [];
    app = new KvsApp({ quotaBytes: QUOTA / 10, onWarning: (text) => warnings.push(text) });
    await app.install({ read: () => view.read() } as StoredSnapshot);
    expect(app.store.size).to.equal(size);
    expect(warnings.join()).to.include('is full');
    expect([put('a'), del('key0')].map(isRefused)).to.deep.equal([true, false]);
  });

  it('defaults to a part of the memory, and must be a number of bytes', () => {
    expect(defaultQuotaBytes()).to.be.above(50 * 2 ** 20);
    for (const quotaBytes of [0, 1.5, -1])
      expect(() => new KvsApp({ quotaBytes })).to.throw(InvalidArgumentError, 'quotaBytes');
  });
});
