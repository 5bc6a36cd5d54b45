// The data that the command embeds in the page.

export type Category = 'app' | 'lol' | 'dependency' | 'node' | 'gc';

/** A function at one position in the call tree. */
export interface Frame {
  readonly name: string;
  /** File and line. Empty for native code. */
  readonly location: string;
  readonly category: Category;
  /** Microseconds in the function and all that it calls. */
  readonly value: number;
  readonly children: readonly Frame[];
}

export interface ProcessGraph {
  readonly name: string;
  /** Microseconds in which the event loop waited. They are not part of `root`. */
  readonly idle: number;
  readonly root: Frame;
}

/** The processes of one measurement. */
export interface Run {
  readonly name: string;
  readonly summary: string;
  readonly processes: readonly ProcessGraph[];
}

export interface FlameData {
  readonly title: string;
  readonly runs: readonly Run[];
}
