import type { SqlStep } from '@lolraft/app/internal';
import { tokenize } from '../sql/tokens.js';

/** Whether a migration does nothing but create or drop indexes. It then changes no row, and no table or view. */
export function isIndexOnly({ statements }: Pick<SqlStep, 'statements'>): boolean {
  return statements.every((sql) => {
    const words = tokenize(sql).map(({ text }) => text);
    return /^(create( unique)?|drop) index /.test(words.join(' '));
  });
}
