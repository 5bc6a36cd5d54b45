import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** The names of the complete and partial snapshot files under a folder. */
export function resources(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && /^\d+-\d+-/.test(entry.name))
    .map(({ name }) => name);
}

export const isPartial = (name: string): boolean => name.endsWith('.partial');

/** Sets environment variables that child processes inherit. Returns a function that restores them. */
export function withEnvironment(variables: Readonly<Record<string, string>>): () => void {
  const before = Object.keys(variables).map((name) => [name, process.env[name]] as const);
  Object.assign(process.env, variables);
  return () => {
    for (const [name, value] of before) {
      if (value === undefined) Reflect.deleteProperty(process.env, name);
      else process.env[name] = value;
    }
  };
}

/** The bytes that a process has written to files and sockets; undefined if the system does not count them. */
export function bytesWritten(pid: number | undefined): number | undefined {
  const file = `/proc/${String(pid)}/io`;
  if (!existsSync(file)) return undefined;
  return Number(/^wchar: (\d+)$/m.exec(readFileSync(file, 'utf8'))?.[1]);
}

/** The snapshot bytes that a node's log reports as sent. */
export function bytesServed(log: string): number {
  return [...log.matchAll(/"bytes":(\d+),"msg":"snapshot served"/g)].reduce((sum, [, bytes]) => sum + Number(bytes), 0);
}
