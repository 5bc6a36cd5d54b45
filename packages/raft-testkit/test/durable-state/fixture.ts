import { randomUUID } from 'node:crypto';
import type { RaftApp } from '@lolraft/raft-core';
import type { DurableStateFactory } from '../../src/index.js';
import { DurableSimApp } from '../../src/sim/durable/durable-app.js';
import { FILE_FORMATS, type FileFormat } from '../../src/sim/durable/file-formats.js';
import { SimFiles } from '../../src/sim/durable/sim-files.js';
import { encodeCommand } from '../../src/sim/workload/command.js';
import type { AppWatcher } from '../../src/sim/workload/sim-app.js';

export type Kind = keyof typeof FILE_FORMATS;

/** Puts a fault into the app of one process. */
export type Fault = (parts: { app: DurableSimApp; format: FileFormat; files: SimFiles }) => void;

const WATCHER: AppWatcher = {
  onApply: () => undefined,
  onInstall: () => undefined,
  onBroken: (what) => {
    throw new Error(what);
  },
  later: undefined,
};

/** The simulator's app on its simulated files. */
export function factoryOf(kind: Kind, fault?: Fault): DurableStateFactory {
  return {
    command: (n) => encodeCommand({ id: n, group: 0, op: 'put', key: n % 5, value: n, expected: 0 }),
    create() {
      const files = new SimFiles();
      return {
        open(): RaftApp {
          const format = FILE_FORMATS[kind](files, randomUUID);
          const app = new DurableSimApp(WATCHER, 0, { format, sync: () => Promise.resolve().then(files.beginSync()) });
          fault?.({ app, format, files });
          return app;
        },
        close: () => undefined,
        powerLoss: () => files.powerLoss((unsynced) => unsynced >> 1),
        loseFiles: () => files.replace(),
        destroy: () => undefined,
      };
    },
  };
}
