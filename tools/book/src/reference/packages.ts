import type { Package } from '../pages/packages.js';
import { code, table } from './markdown.js';

export function packagesPage(packages: readonly Package[]): string[] {
  const isRetired = ({ folder }: Package): boolean => folder.startsWith('packages/retired/');
  const tableOf = (some: readonly Package[]): string =>
    table(
      ['package', 'what it is'],
      some.map(({ name, folder, description }) => [`[${code(name)}](../../../${folder}/README.md)`, description]),
    );
  return [
    '# All packages',
    '[Install](../../packages.md) says which of them you need.',
    tableOf(packages.filter((each) => !isRetired(each))),
    '## Retired packages',
    tableOf(packages.filter(isRetired)),
  ];
}
