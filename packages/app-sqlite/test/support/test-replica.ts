import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { DeclaredApp } from '@lolraft/app';
import { decodeResult, encode, encodeMessage, Replica, Workers } from '@lolraft/app/internal';
import { AppError, type AppliedCommand, type SnapshotSource, type StoredSnapshot } from '@lolraft/raft-core';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import type { Sql } from './app.js';
import { BINDING } from './binding.js';

export const STAMP = { now: Date.UTC(2030, 0, 2, 3, 4, 5, 678), seed: 's' };

export async function textOf(source: SnapshotSource): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of source.read()) chunks.push(chunk);
  source.release?.();
  return Buffer.concat(chunks);
}

export function stored(bytes: Uint8Array): StoredSnapshot {
  return {
    index: 0,
    term: 0,
    time: 0,
    async *read() {
      yield bytes;
    },
  };
}

/** A replica on a file, without Raft, so that a test chooses the batches. Its date is 2030-01-02T03:04:05.678Z. */
export class TestReplica implements AsyncDisposable {
  readonly folder = mkdtempSync(path.join(tmpdir(), 'lol-sqlite-'));
  readonly replica: Replica;
  readonly log: AppliedCommand[] = [];
  readonly lines: string[] = [];
  readonly responses: Uint8Array[] = [];

  constructor(app: DeclaredApp, storage: 'file' | 'memory' = 'file', sqlite = BINDING) {
    try {
      this.replica = new Replica(app, {
        workers: new Workers(app),
        log: (line) => void this.lines.push(line),
        folder: storage === 'file' ? this.folder : undefined,
        sqlite,
      });
    } catch (error) {
      rmSync(this.folder, { recursive: true });
      throw error;
    }
  }

  /** Returns each result, or the code of its error. */
  async batch(...calls: readonly (readonly [name: string, input: unknown])[]): Promise<unknown[]> {
    const stamp = { ...STAMP, init: this.replica.machine.latest.manifest };
    const commands = calls.map(([name, input], i) => {
      const payload = encodeMessage(
        { type: 'command', name, version: 1, ...stamp },
        encode(input, () => name),
      );
      return { index: this.log.length + i + 1, term: 1, time: 0, payload };
    });
    return this.apply(commands);
  }

  async apply(commands: readonly AppliedCommand[]): Promise<unknown[]> {
    this.log.push(...commands);
    const responses = await this.replica.app.apply(commands);
    this.responses.push(...responses);
    return responses.map((response) => {
      try {
        return decodeResult(unwrapResponse(response));
      } catch (error) {
        if (error instanceof AppError) return error.appCode;
        throw error;
      }
    });
  }

  async sql(sql: Sql): Promise<unknown> {
    return (await this.batch(['sql', sql]))[0];
  }

  async state(): Promise<string> {
    return String(await textOf(this.replica.machine.comparableState()));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.replica.machine.engine?.close();
    rmSync(this.folder, { recursive: true });
  }
}
