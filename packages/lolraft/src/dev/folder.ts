import { existsSync, rmSync } from 'node:fs';
import { mkdir, readdir, realpath, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { rename } from '@lolraft/storage-kit/internal';
import { DEVELOPMENT_MARKER } from '../node/stores.js';

/** @limit Folders with data that the development mode has moved aside. It deletes older ones. */
const MAX_ASIDE = 5;
/** Marks such a folder while no later command has changed anything, so that its data is still the latest. */
const LATEST_MARKER = 'latest';

/**
 * Creates a development folder, unless it exists. It has a subfolder `run-N` for each start.
 * @returns its real path.
 * @throws {InvalidArgumentError} if it has other data.
 */
export async function claimFolder(folder: string): Promise<string> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const names = await readdir(folder);
  if (!names.includes(DEVELOPMENT_MARKER)) {
    if (names.length > 0)
      throw new InvalidArgumentError(
        `dev opens only folders that it has created, and ${folder} has other files: leave out the option folder. ` +
          'To work on the data of a cluster, pass a backup as restore',
      );
    await writeFile(path.join(folder, DEVELOPMENT_MARKER), 'The data of a lol node with the option dev.\n');
  }
  // A folder that was moved aside has its own commands from now on.
  if (names.includes(LATEST_MARKER)) supersede(folder);
  if (!names.includes('.gitignore')) await writeFile(path.join(folder, '.gitignore'), '*\n');
  return await realpath(folder);
}

/** The numbers of the subfolders `KIND-N`, the highest first. */
export async function numbersOf(folder: string, kind: 'run' | 'aside'): Promise<number[]> {
  const matches = (await readdir(folder)).map((name) => new RegExp(`^${kind}-([1-9]\\d{0,8})$`).exec(name)?.[1]);
  return matches.flatMap((digits) => (digits === undefined ? [] : Number(digits))).sort((a, b) => b - a);
}

export function runFolder(folder: string, run: number): string {
  return path.join(folder, `run-${run}`);
}

export async function removeRuns(folder: string, runs: readonly number[]): Promise<void> {
  for (const run of runs) await rm(runFolder(folder, run), { recursive: true, force: true });
}

/** Moves a run into a development folder of its own, which the old code can open. Returns that folder. */
export async function moveAside(folder: string, run: number): Promise<string> {
  const older = await numbersOf(folder, 'aside');
  const aside = await claimFolder(path.join(folder, `aside-${(older[0] ?? 0) + 1}`));
  await writeFile(path.join(aside, LATEST_MARKER), '');
  await rename(runFolder(folder, run), runFolder(aside, run));
  for (const each of older.slice(MAX_ASIDE - 1)) await rm(path.join(folder, `aside-${each}`), { recursive: true });
  return aside;
}

/** From now on, `moveBack` leaves this result of `moveAside` alone. */
export function supersede(aside: string): void {
  rmSync(path.join(aside, LATEST_MARKER), { force: true });
}

/** Undoes the last `moveAside`, unless it is superseded. So a mistake that is corrected at once costs no data. */
export async function moveBack(folder: string): Promise<void> {
  const aside = path.join(folder, `aside-${(await numbersOf(folder, 'aside'))[0]}`);
  if (!existsSync(path.join(aside, LATEST_MARKER))) return;
  for (const run of await numbersOf(aside, 'run')) {
    await removeRuns(folder, await numbersOf(folder, 'run'));
    await rename(runFolder(aside, run), runFolder(folder, run));
  }
  await rm(aside, { recursive: true });
}
