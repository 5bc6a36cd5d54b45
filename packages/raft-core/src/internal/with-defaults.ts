/** Like `{ ...defaults, ...overrides }`, but an override that is `undefined` keeps its default. */
export function withDefaults<T extends object>(defaults: T, overrides: NoInfer<Partial<T>> | undefined): T {
  const defined = Object.entries<unknown>(overrides ?? {}).filter(([, value]) => value !== undefined);
  return { ...defaults, ...Object.fromEntries(defined) };
}
