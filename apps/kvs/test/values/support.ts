import { existsSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Command } from '@lolraft/kvs-client';
import { encodeCommand } from '@lolraft/kvs-client/internal';
import type { SnapshotSource } from '@lolraft/raft-core';
import { invariant } from '@lolraft/raft-core/internal';
import { KvsApp } from '../../src/machine/app.js';
import type { FolderOptions } from '../../src/machine/values/segment-folder.js';
import type { StateFiles } from '../../src/machine/values/state-files.js';
import { storedAs } from '../support/states.js';

export async function bytesOf(source: SnapshotSource | undefined): Promise<Buffer> {
  const pieces: Buffer[] = [];
  for await (const piece of source?.read() ?? []) pieces.push(Buffer.from(piece));
  source?.release?.();
  return Buffer.concat(pieces);
}

export function applyTo(app: KvsApp, command: Command, index = 1): Buffer {
  return Buffer.concat(app.apply([{ index, term: 1, time: 0, payload: encodeCommand(command) }]));
}

/** An app with small segments in a temporary folder, driven as a node would drive it. */
export class Replica implements Disposable {
  readonly #root = mkdtempSync(path.join(tmpdir(), 'lol-values-'));
  readonly folder = path.join(this.#root, 'state', 'main');
  readonly warnings: string[] = [];
  readonly damage: Error[] = [];
  readonly options = {
    path: this.folder,
    segmentBytes: 4096,
    minFreeBytes: 0,
    onWarning: (text) => void this.warnings.push(text),
    onDamage: (error) => void this.damage.push(error),
  } satisfies FolderOptions;
  app = new KvsApp({ folder: this.options });

  static async start(): Promise<Replica> {
    const replica = new Replica();
    await replica.app.install(undefined);
    return replica;
  }

  get durable(): StateFiles {
    invariant(this.app.durableState !== undefined, 'an app with a folder has no durable state');
    return this.app.durableState;
  }

  get files(): string[] {
    const names = existsSync(this.folder) ? readdirSync(this.folder) : [];
    return names.filter((name) => name.endsWith('.values')).map((name) => path.join(this.folder, name));
  }

  get diskBytes(): number {
    return this.files.reduce((sum, file) => sum + (statSync(file, { throwIfNoEntry: false })?.size ?? 0), 0);
  }

  apply(...commands: Command[]): void {
    for (const command of commands) applyTo(this.app, command);
  }

  async checkpoint(): Promise<Buffer> {
    const checkpoint = this.durable.checkpoint();
    await checkpoint.sync();
    const bytes = await bytesOf(checkpoint);
    this.durable.checkpointRecorded();
    return bytes;
  }

  /** Replaces the app without writing its buffers. */
  kill(): KvsApp {
    this.durable.close();
    this.app = new KvsApp({ folder: this.options });
    return this.app;
  }

  async restart(checkpoint: Uint8Array): Promise<void> {
    this.kill();
    await this.durable.open(storedAs(checkpoint));
  }

  [Symbol.dispose](): void {
    this.durable.close();
    rmSync(this.#root, { recursive: true, force: true });
  }
}
