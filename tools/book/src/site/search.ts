// VitePress sends the text of these functions to the browser, so they cannot use anything outside their bodies.
import type { DefaultTheme } from 'vitepress';

/** Ranks chapters first, then sections, then the API. An error code leads to its definition. */
const boostDocument = (url: string, term: string, section?: Record<string, unknown>): number => {
  // A name such as `RaftApp` is no ordinary word, so a query with it asks for its entry.
  const title = String(section?.['title']).trim();
  const factor = /[a-z][A-Z]/.test(title) && title.toLowerCase() === term ? 8 : 1;
  // `lolraft/client` repeats names of `lolraft`, and would otherwise tie with it.
  if (url.includes('/api/lolraft.html')) return 0.7 * factor;
  if (url.includes('/api/')) return (url.includes('/api/lolraft') ? 0.6 : 0.4) * factor;
  if (url.includes('/generated/errors') && term.includes('_')) return 4;
  const parents = section?.['titles'];
  return Array.isArray(parents) && parents.length === 0 ? 2 : 1;
};

/**
 * Splits a field of a page, or else a query, into terms. A name such as `NOT_LEADER` is one term. The index also has
 * its suffixes, so that a prefix search finds any part of it. A query loses its stop words, unless it has no others.
 */
const tokenize = (text: string, field?: string): string[] => {
  const words = text.match(/[\p{L}\p{N}_]+/gu) ?? [];
  if (field !== undefined)
    return words.flatMap((word) => word.split('_').map((_, start, parts) => parts.slice(start).join('_')));
  const keywords = words.filter((word) => !/^(an?|the|how|what|is|do|does|can|i|my|to|of|in)$/i.test(word));
  return keywords.length > 0 ? keywords : words;
};

export const SEARCH: DefaultTheme.LocalSearchOptions = {
  miniSearch: { options: { tokenize }, searchOptions: { boostDocument } },
};
