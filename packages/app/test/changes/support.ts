import type { DeclaredApp } from '../../src/index.js';
import { TestLog } from '../support/log.js';

/** A `TestLog` that has its initial state. */
export class TestLeader extends TestLog {
  static start(app: DeclaredApp): TestLeader {
    return new TestLeader(app).begin();
  }
}
