// The bootstrap scripts run before the compiler is installed, so they are JavaScript without types.
declare module '@lolraft/tool-bootstrap/projects.mjs' {
  export function publishedFolders(): string[];
  export function readManifest(folder: string): {
    name: string;
    description: string;
    exports?: Record<string, unknown>;
  };
  export function sourcesByName(folders: readonly string[]): Record<string, [string]>;
}
