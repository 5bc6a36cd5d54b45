import { EXIT } from '@lolraft/cli';
import { table } from '@lolraft/cli/internal';
import { type ConvertedDirectory, convertDirectory, STORAGE_NAMES } from '@lolraft/data-directory';
import { InvalidArgumentError } from '@lolraft/raft-core';
import type { Call } from '../command.js';
import { groupText, shownGroup } from './replicas.js';

interface ConvertFlags {
  readonly to?: string;
}

/** Converts the data directory of a stopped node to another storage. */
export async function convert(call: Call<ConvertFlags>, directory: string): Promise<number> {
  const { to = 'wal' } = call.options;
  const storage = STORAGE_NAMES.find((name) => name === to);
  if (storage === undefined)
    throw new InvalidArgumentError(`to must be one of ${STORAGE_NAMES.join(', ')}, not ${JSON.stringify(to)}`);
  const converted = await convertDirectory(directory, storage);
  call.show(
    () => linesOf(converted),
    () => ({ ...converted, groups: converted.groups?.map((each) => ({ ...each, ...shownGroup(each.group) })) }),
  );
  return EXIT.ok;
}

function linesOf({ directory, from, to, groups }: ConvertedDirectory): string[] {
  if (from === to) return [`${directory} is kept by storage ${to} already`];
  return [
    ...(groups === undefined
      ? []
      : [
          table([
            ['GROUP', 'FIRST', 'LAST'],
            ...groups.map((each) => [
              groupText(shownGroup(each.group)),
              String(each.firstIndex),
              String(each.lastIndex),
            ]),
          ]),
        ]),
    `${directory} is kept by storage ${to} now. The files of ${from} were compared with it, and are removed.`,
  ];
}
