/** The lines that `run` passes to `console.warn`. */
export function warningsOf(run: () => unknown): string[] {
  const lines: string[] = [];
  const { warn } = console;
  console.warn = (line: string) => lines.push(line);
  try {
    run();
  } finally {
    console.warn = warn;
  }
  return lines;
}
