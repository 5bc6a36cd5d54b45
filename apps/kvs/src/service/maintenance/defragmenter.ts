import { errorMessage } from '@lolraft/raft-core/internal';
import type { StateFiles } from '../../machine/values/state-files.js';
import type { DefragmentResult } from './protocol.js';

const LACKS_SPACE = 'the disk is too full to rewrite all segments: repeat the command, or add space';

/** Frees the unused space in the segments of one replica, on request. */
export class Defragmenter {
  readonly #files: StateFiles;
  readonly #checkpoint: () => Promise<unknown>;
  readonly #warn: (text: string) => void;
  #isRepeatPending = false;

  constructor(files: StateFiles, checkpoint: () => Promise<unknown>, warn: (text: string) => void) {
    this.#files = files;
    this.#checkpoint = checkpoint;
    this.#warn = warn;
  }

  /** Does not wait for views, which may last for hours. It runs again after those that made it skip a segment. */
  async run(): Promise<DefragmentResult> {
    const files = this.#files;
    const before = await files.diskUse();
    const { skippedBytes, lacksSpace } = await files.defragment();
    if (skippedBytes > 0) void this.#repeatAfterViews();
    await this.#checkpoint();
    let after = await files.diskUse();
    if (after.obsoleteBytes > 0) {
      // The request may have shared a checkpoint that began before the rewrite had ended.
      await this.#checkpoint();
      after = await files.diskUse();
    }
    const held = skippedBytes + after.pinnedBytes;
    const warnings = [
      ...(held > 0
        ? [`a backup, snapshot, read or watch holds ${held} unused bytes: they are freed when it ends`]
        : []),
      ...(lacksSpace ? [LACKS_SPACE] : []),
    ];
    for (const warning of warnings) this.#warn(warning);
    return { bytesBefore: before.bytes, bytesAfter: after.bytes, warnings };
  }

  async #repeatAfterViews(): Promise<void> {
    if (this.#isRepeatPending) return;
    this.#isRepeatPending = true;
    await new Promise<void>((resolve) => this.#files.afterViews(resolve));
    this.#isRepeatPending = false;
    try {
      await this.run();
    } catch (error) {
      this.#warn(`unused space was not freed, so repeat the command: ${errorMessage(error)}`);
    }
  }
}
