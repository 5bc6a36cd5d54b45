/** An input of VitePress. */
export interface Page {
  /** The URL path, without the leading slash and `.html`. */
  readonly route: string;
  readonly markdown: string;
  readonly frontMatter?: Readonly<Record<string, unknown>>;
}

/** The route of a file or folder of the repository. */
export function routeOf(file: string): string {
  // VitePress takes a link that contains a file extension for a download.
  if (!file.endsWith('.md')) return `source/${file.replaceAll('.', '-')}`;
  return file
    .replace(/^docs\//, '')
    .replace(/\.md$/, '')
    .replace(/\/README$/, '/index')
    .toLowerCase();
}
