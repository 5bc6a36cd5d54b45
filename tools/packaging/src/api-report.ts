import path from 'node:path';
import {
  CompilerState,
  ConsoleMessageId,
  Extractor,
  ExtractorConfig,
  ExtractorLogLevel,
} from '@microsoft/api-extractor';
import { type Package, root } from './workspace.js';

/** Messages about a changed report. `isFresh` reports that instead. */
const ABOUT_REPORT: ReadonlySet<string> = new Set([
  ConsoleMessageId.ApiReportNotCopied,
  ConsoleMessageId.ApiReportCopied,
]);
/** Where the reports are kept. */
export const REPORTS = path.join(root, 'docs/api');
const SILENT = { default: { logLevel: ExtractorLogLevel.None } };

export interface ApiReport {
  /** Whether the committed report matches the current types. */
  readonly isFresh: boolean;
  /** The committed report. */
  readonly file: string;
  readonly problems: readonly string[];
}

interface Entry {
  /** The folder of its package. */
  readonly folder: string;
  readonly types: string;
  /** The name of its report, such as `lolraft.testing.api.md`. */
  readonly report: string;
}

function publicEntries({ folder, declarations }: Package): Entry[] {
  return [...declarations]
    .filter(([subpath]) => !subpath.endsWith('/internal'))
    .map(([subpath, types]) => {
      const name = path.posix.join(path.basename(folder), subpath).replaceAll('/', '.');
      return { folder, types, report: `${name}.api.md` };
    });
}

function configurationOf(item: Entry): ExtractorConfig {
  return ExtractorConfig.prepare({
    packageJsonFullPath: path.join(item.folder, 'package.json'),
    configObjectFullPath: undefined,
    configObject: {
      projectFolder: item.folder,
      mainEntryPointFilePath: item.types,
      newlineKind: 'lf',
      compiler: { tsconfigFilePath: path.join(item.folder, 'tsconfig.json'), skipLibCheck: true },
      apiReport: {
        enabled: true,
        reportFolder: REPORTS,
        reportTempFolder: path.join(item.folder, 'reports/api'),
        reportFileName: item.report,
        includeForgottenExports: true,
      },
      docModel: { enabled: false },
      dtsRollup: { enabled: false },
      tsdocMetadata: { enabled: false },
      // The report is about names and types; docstrings have a linter of their own.
      messages: {
        compilerMessageReporting: { default: { logLevel: ExtractorLogLevel.Error } },
        extractorMessageReporting: SILENT,
        tsdocMessageReporting: SILENT,
      },
    },
  });
}

/** Compares each public entry of these packages with its committed report, or writes that. */
export function* apiReports(packages: readonly Package[], write: boolean): Generator<ApiReport> {
  const entries = packages.flatMap(publicEntries);
  let compilerState: CompilerState | undefined;
  for (const item of entries) {
    const configuration = configurationOf(item);
    // One program knows the types of all packages.
    compilerState ??= CompilerState.create(configuration, {
      additionalEntryPoints: entries.map(({ types }) => types),
    });
    const problems: string[] = [];
    const result = Extractor.invoke(configuration, {
      compilerState,
      localBuild: write,
      messageCallback: (message) => {
        message.handled = true;
        const isAboutReport = ABOUT_REPORT.has(message.messageId);
        if (!isAboutReport && message.logLevel === ExtractorLogLevel.Error)
          problems.push(message.formatMessageWithLocation(root));
      },
    });
    yield { isFresh: !result.apiReportChanged, file: path.join(REPORTS, item.report), problems };
  }
}
