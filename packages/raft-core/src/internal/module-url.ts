/**
 * Wraps `import.meta.url` as the base of a `new URL`, so that the module also loads from a bundle. Bundlers take the
 * bare form for an import, which fails for a folder, and a CommonJS bundle has no `import.meta`.
 *
 * A bundle lacks the files of its packages, so a server must not depend on such a URL.
 */
export function moduleUrl(url: string | undefined): string {
  return url ?? 'bundle:/';
}
