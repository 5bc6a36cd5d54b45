import { accessSync, constants, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { errorMessage } from '@lolraft/raft-core/internal';
import { BenchError } from '../errors.js';
import { DEFAULT_PROFILE_FOLDER } from '../options.js';
import { type CpuProfile, parseProfile } from './cpu-profile.js';

const MAX_PROFILE_MIB = 500;

/** Creates the output folder. A new default one tells git to ignore it, in any project. @throws {BenchError} */
export function makeProfileFolder(folder: string): void {
  try {
    const isNew = mkdirSync(folder, { recursive: true }) !== undefined;
    accessSync(folder, constants.W_OK);
    if (isNew && folder === DEFAULT_PROFILE_FOLDER) writeFileSync(path.join(folder, '.gitignore'), '*\n');
  } catch (error) {
    throw new BenchError(
      'INVALID_FOLDER',
      `cannot write to the folder ${path.resolve(folder)}: ${errorMessage(error)}\n` +
        '--profile takes a folder for its output. Name an app with --module, and a .cpuprofile with --flame.',
    );
  }
}

/** @throws {BenchError} if the file is missing, too large or not a CPU profile. */
export function readProfile(file: string): CpuProfile {
  try {
    const stats = statSync(file);
    if (!stats.isFile() || stats.size > MAX_PROFILE_MIB * 2 ** 20) {
      throw new RangeError(`it must be a file of at most ${MAX_PROFILE_MIB} MiB`);
    }
    return parseProfile(readFileSync(file, 'utf8'));
  } catch (error) {
    throw new BenchError(
      'INVALID_PROFILE',
      `cannot read the profile ${path.resolve(file)}: ${errorMessage(error)}\n` +
        'node --cpu-prof writes a .cpuprofile when its process ends, but not after SIGKILL.',
    );
  }
}
