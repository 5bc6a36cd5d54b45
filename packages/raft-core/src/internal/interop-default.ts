/**
 * The default export of a CommonJS module that was compiled from an ES module. Node imports the whole `exports` object,
 * but tools that convert lol to CommonJS, such as tsx and Jest, import its property `default`.
 */
export function interopDefault<T extends object>(imported: { readonly default: T }): T {
  return (imported as { readonly default?: T }).default ?? (imported as T);
}
