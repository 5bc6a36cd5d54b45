// The package has no types. These cover what the page uses.
declare module 'd3-flame-graph' {
  export interface Cell<T> {
    readonly data: T;
    readonly highlight?: boolean;
  }

  export interface Chart<T> {
    (selection: unknown): void;
    width(pixels: number): this;
    inverted(isInverted: boolean): this;
    minFrameSize(pixels: number): this;
    transitionDuration(milliseconds: number): this;
    resetHeightOnZoom(isReset: boolean): this;
    setColorMapper(colour: (cell: Cell<T>) => string): this;
    setLabelHandler(label: (cell: Cell<T>) => string): this;
    setDetailsHandler(show: (label: string | null) => void): this;
    setSearchMatch(matches: (cell: Cell<T>, term: string) => boolean): this;
    search(term: string): void;
    resetZoom(): void;
    update(): this;
    destroy(): this;
  }

  export default function flamegraph<T>(): Chart<T>;
}
