import { renderMermaidSVG } from 'beautiful-mermaid';
import { slug } from 'github-slugger';
import type { MarkdownEnv, MarkdownOptions, MarkdownRenderer } from 'vitepress';

/** Renders the pages as GitHub does, with the same anchors. Links to scenes become the scenes. */
export const MARKDOWN: MarkdownOptions = {
  anchor: {
    // The API reference keeps the case of names, because `Effect` and `effect` are different exports.
    slugifyWithState: (heading, { env }) =>
      slug(heading, (env as Partial<MarkdownEnv>).relativePath?.startsWith('api/')),
  },
  // The plugin would take `{ timeout }` at the end of a line for attributes.
  attrs: { disable: true },
  linkify: false,
  image: { lazyLoading: true },
  codeTransformers: [
    {
      // The stylesheet indents the rest of a wrapped line deeper than its beginning.
      line({ properties }, number) {
        const indent =
          this.tokens[number - 1]
            ?.map(({ content }) => content)
            .join('')
            .search(/\S/) ?? 0;
        if (indent > 0) properties['style'] = `--indent:${indent}ch`;
      },
    },
  ],
  config(markdown) {
    markdown.use(renderFences).use(labelCells).use(embedScenes).use(escapeInterpolation);
  },
};

function renderFences(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push('fences', ({ tokens }) => {
    for (const token of tokens.filter(({ type }) => type === 'fence')) {
      // Words after the language are labels for tests.
      const [language = ''] = token.info.split(' ');
      token.info = language === 'hex' ? 'text' : language;
      if (language !== 'mermaid') continue;
      token.type = 'html_block';
      token.content = `<figure class="diagram" v-pre>${drawDiagram(token.content)}</figure>\n`;
    }
  });
}

/** Draws at build time. The library's style element loads web fonts, so the book's stylesheet replaces it. */
function drawDiagram(source: string): string {
  return renderMermaidSVG(source, {
    bg: 'var(--vp-c-bg)',
    fg: 'var(--vp-c-text-1)',
    transparent: true,
    padding: 8,
  }).replace(/<style>.*?<\/style>/s, '');
}

/** Gives each cell the heading of its column, which a phone shows in place of the table's head. */
function labelCells(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push('labels', ({ tokens }) => {
    let labels: string[] = [];
    let column = 0;
    for (const [position, token] of tokens.entries()) {
      if (token.type === 'table_open') labels = [];
      if (token.type === 'tr_open') column = 0;
      if (token.type === 'th_open')
        labels.push((tokens[position + 1]?.children ?? []).map(({ content }) => content).join(''));
      const label = token.type === 'td_open' ? (labels[column++] ?? '') : '';
      // Two columns are a name and its meaning, which need no labels.
      if (label !== '' && labels.length > 2) token.attrSet('data-label', label);
    }
  });
}

/** Replaces a paragraph that is only a link to a scene. The link remains until the scene has loaded. */
function embedScenes(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push('scenes', ({ tokens }) => {
    for (const [position, token] of tokens.entries()) {
      const scene = /^\[[^\]]+\]\(\/playground\.md#scene=([\w-]+)\)$/.exec(token.content)?.[1];
      const [open, close] = [tokens[position - 1], tokens[position + 1]];
      if (scene === undefined || open?.type !== 'paragraph_open' || close === undefined) continue;
      open.tag = close.tag = 'BookPlayground';
      open.attrSet('scene', scene);
    }
  });
}

/** VitePress compiles each page as a Vue template, which would evaluate `{{ text }}`. */
function escapeInterpolation({ renderer: { rules } }: MarkdownRenderer): void {
  for (const type of ['text', 'code_inline']) {
    const render = rules[type];
    if (render !== undefined) rules[type] = (...args) => render(...args).replaceAll('{{', '&#123;&#123;');
  }
}
