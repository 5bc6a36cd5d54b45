import { closeSync, openSync } from 'node:fs';

const descriptors: number[] = [];

export function leaveFree(count: number): void {
  try {
    for (;;) descriptors.push(openSync('/dev/null', 'r'));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EMFILE') throw error;
  }
  for (const descriptor of descriptors.splice(0, count)) closeSync(descriptor);
}
