import { createHash } from 'node:crypto';
import { type Archive, SnapshotNotFoundError } from '@lolraft/raft-core';

const hash = (name: string): string => createHash('md5').update(name).digest('hex');

/** It lists in no useful order. */
export class UnorderedArchive implements Archive {
  readonly location = 'memory';
  readonly objects = new Map<string, Buffer>();
  cutsOff = false;

  async put(...[name, bytes]: Parameters<Archive['put']>): Promise<void> {
    const chunks: Buffer[] = [];
    for await (const chunk of bytes) chunks.push(Buffer.from(chunk));
    if (!this.objects.has(name))
      this.objects.set(name, Buffer.concat(chunks).subarray(0, this.cutsOff ? -1 : undefined));
  }

  async *get(name: string) {
    if (!this.objects.has(name)) throw new SnapshotNotFoundError(name);
    yield this.objects.get(name)!;
  }

  async *list(folder: string) {
    const names = [...this.objects.keys()].filter((name) => name.startsWith(folder));
    for (const key of names.map((name) => hash(name) + name).sort()) yield key.slice(32);
  }

  async delete(name: string): Promise<void> {
    this.objects.delete(name);
  }
}
