import { expect } from 'chai';
import { sqlite } from '../src/index.js';
import type { SqliteDeclaration } from '../src/sql/schema.js';

describe('a migration that only changes indexes', () => {
  it('is told from others by each of its statements', () => {
    const { database } = sqlite({
      table: 'CREATE TABLE "index" (v)',
      create: '/* a */ Create Index a ON "index" (v); CREATE UNIQUE INDEX IF NOT EXISTS b ON "index" (v) WHERE v > 0',
      drop: 'BEGIN; DROP INDEX a; COMMIT',
      empty: '-- a new field of an input',
      mixed: 'CREATE INDEX c ON "index" (v); DELETE FROM "index"',
      quoted: `UPDATE "index" SET v = 'create index '`,
      dropTable: 'DROP TABLE "index"',
    });
    expect([...(database as SqliteDeclaration).indexOnly]).to.deep.equal(['create', 'drop', 'empty']);
  });
});
