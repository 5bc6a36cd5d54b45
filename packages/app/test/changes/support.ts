import type { AppliedCommand } from '@lolraft/raft-core';
import { complete, unwrapResponse } from '@lolraft/raft-core/internal';
import { recordMigrations } from '../../src/changes/record-migrations.js';
import type { DeclaredApp } from '../../src/index.js';
import type { Operation } from '../../src/machine/messages.js';
import { decodeResult } from '../../src/machine/response.js';
import { TestLog } from '../support/log.js';

/** A leader without Raft. The test decides which of its entries are applied. */
export class TestLeader extends TestLog {
  readonly evaluator = this.replica.app.entryEvaluator!;
  maxBytes = 2 ** 21;
  lastIndex = 0;
  appliedIndex = 0;

  static start(app: DeclaredApp): TestLeader {
    const leader = new TestLeader(app);
    leader.operate(leader.stage());
    return leader;
  }

  /** Writes a migration except for its last entry, which it returns. */
  stage(lines = complete(recordMigrations(this.machine.latest, this.machine, []))): Operation {
    this.operate({ type: 'beginMigration', build: '' });
    const base = this.machine.meta.base!;
    for (const [position, text] of lines.entries())
      this.append(this.replica.entries.own({ type: 'fragment', base, position }, text));
    return {
      type: 'commitMigration',
      base,
      fragments: lines.length,
      target: this.machine.latest.manifest,
      migrations: [],
    };
  }

  evaluate(call: Uint8Array): AppliedCommand {
    const { appliedIndex, maxBytes } = this;
    const slot = { term: 1, index: ++this.lastIndex, appliedIndex, isIdle: true, maxBytes };
    return { ...slot, time: 0, payload: this.evaluator.evaluate(call, slot)! };
  }

  commit(entry: AppliedCommand): unknown {
    const [response] = this.replica.app.apply([entry]) as Uint8Array[];
    this.appliedIndex = entry.index;
    this.entries.push(entry);
    this.responses.push(response!);
    return decodeResult(unwrapResponse(response!));
  }

  override append(call: Uint8Array): unknown {
    return this.commit(this.evaluate(call));
  }
}
