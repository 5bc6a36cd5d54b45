import { expect } from 'chai';
import { describe, it } from 'mocha';
import { asError, explainLoadFailure } from '../src/native/database.js';

const FAILURES = {
  'is not installed': Object.assign(new Error(), { code: 'ERR_MODULE_NOT_FOUND' }),
  'does not load': new Error('No native build was found'),
};

for (const [cause, error] of Object.entries(FAILURES))
  describe(`the message if rocksdb ${cause}`, () => {
    it('says that Windows on arm64 has no storage', () => {
      expect(explainLoadFailure(error, { platform: 'win32', arch: 'arm64' })).to.match(/no durable storage .* or WSL/);
    });

    it('recommends wal only on a platform that has it', () => {
      expect(explainLoadFailure(error, { platform: 'linux', arch: 'arm64' }))
        .to.include(cause)
        .and.include('wal');
      expect(explainLoadFailure(error, { platform: 'win32', arch: 'x64' }))
        .to.include(cause)
        .and.not.include('wal');
    });
  });

describe('a table of a newer RocksDB', () => {
  it('is no damage on Windows, whose binary is older', () => {
    const error = new Error('Corruption: Unknown Footer version. Maybe this file was created with newer version');
    expect(asError(error, 'win32')).to.include({ code: 'STORAGE_FORMAT' });
    expect(asError(error, 'linux')).to.include({ code: 'CORRUPTION' });
  });
});
