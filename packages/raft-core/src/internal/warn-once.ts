/** Bounds the memory and the output if the texts contain data, such as the keys of an object passed by mistake. */
const MAX_WARNINGS = 1000;
const printed = new Set<string>();

/** Reports a mistake of the calling program, once for each `subject`. It uses the console, which browsers have too. */
export function warnOnce(subject: string, advice?: string): void {
  if (printed.has(subject) || printed.size >= MAX_WARNINGS) return;
  printed.add(subject);
  console.warn(advice === undefined ? `lol: ${subject}` : `lol: ${subject}: ${advice}`);
}
