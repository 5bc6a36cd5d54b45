/** An app to try out on one machine, with one `program serve` process per node. */
export interface LocalApp {
  /** The path of the module that runs the app's command line. */
  readonly program: string;
  /** Describes the cluster: `a replicated key-value cluster`. */
  readonly what: string;
  /** The default data folder. */
  readonly folder: string;
  /** Additional `serve` flags for the node with this index. */
  flags?(index: number): readonly string[];
  /** Example commands to paste into another terminal, in the project's folder, once the cluster runs. */
  lines(endpoints: readonly string[]): readonly string[];
}
