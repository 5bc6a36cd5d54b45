/** Writes progress to standard error. Only results go to standard output. */
export function logProgress(line: string): void {
  process.stderr.write(`${line}\n`);
}

export function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
