// The form in which users receive a package: in a tarball, from a registry or by the git URL.
import path from 'node:path';

/** Fields that make sense only in this workspace. npm would report each of `devDependencies` as missing. */
const WORKSPACE_FIELDS = ['scripts', 'devDependencies', 'tests', 'nx'];

/** `main`, `types` and `typesVersions` for resolvers that do not read `exports`, such as TypeScript's `node10`. */
export function legacyEntries(exports = {}) {
  const { '.': main, ...others } = exports;
  const subpaths = Object.entries(others)
    .filter(([, target]) => target.types !== undefined)
    .map(([subpath, { types }]) => [subpath.slice('./'.length), [types]]);
  return {
    ...(main && { main: main.default, types: main.types }),
    ...(subpaths.length > 0 && { typesVersions: { '*': Object.fromEntries(subpaths) } }),
  };
}

/** A doc comment on its own lines. The declaration files keep these comments for editors. */
const DOC_COMMENT = /^ *\/\*\*(?:(?!\*\/)[^])*\*\/\n/gm;

/**
 * The text of a compiled file as it is published; `file` is its path within the package. It names no source map, and
 * its types import generated code by a relative path, because `node10` does not read `imports` either.
 */
export function publishedText(file, text) {
  const bare = text.replace(/^\/\/# sourceMappingURL=.*\.map\s*$/m, '');
  if (!/\.d\.c?ts$/.test(file)) return bare.replaceAll(DOC_COMMENT, '');
  const generated = path.posix.relative(path.posix.dirname(file), 'src/generated');
  return bare.replaceAll(/(?<=['"])#generated(?=\/)/g, generated);
}

export function publishedManifest(manifest) {
  const fields = Object.entries(manifest).filter(([name]) => !WORKSPACE_FIELDS.includes(name));
  return { ...Object.fromEntries(fields), ...legacyEntries(manifest.exports), publishConfig: { access: 'public' } };
}
