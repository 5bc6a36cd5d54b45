/** The addresses at which a peer may respond, and which one to dial next. */
export class PeerAddresses {
  /** The peer's address in this node's startup options. */
  fallback: string | undefined;
  /** The address that the peer advertises. */
  advertised: string | undefined;
  #configured: string | undefined;
  /** The address at which the peer responded last, or that is to be tried next. */
  #current: string | undefined;
  /** Whether the last dial to the configured address failed. */
  #hasConfiguredFailed = false;

  /** The address in the configuration; undefined if no connection needs to be kept. */
  get configured(): string | undefined {
    return this.#configured;
  }

  /** The address to dial; undefined if no connection needs to be kept. */
  get current(): string | undefined {
    return this.#all.find((address) => address === this.#current) ?? this.#configured;
  }

  /** Whether the peer's advertised address differs from the configured one. */
  get advertisesOther(): boolean {
    return this.advertised !== undefined && this.advertised !== this.#configured;
  }

  get #all(): string[] {
    const all = [this.#configured, this.advertised, this.fallback].filter((address) => address !== undefined);
    return this.#configured === undefined ? [] : [...new Set(all)];
  }

  configure(address: string | undefined): void {
    this.#configured = address;
    this.#hasConfiguredFailed = false;
    this.rewind();
  }

  /** The next dial goes to the configured address. */
  rewind(): void {
    this.#current = this.#configured;
  }

  /** Whether a response at `address` shows that the peer has left its configured address. */
  indicatesMove(address: string): boolean {
    return this.#hasConfiguredFailed && address !== this.#configured;
  }

  /** @returns whether another address is left to try in this round. */
  failed(address: string): boolean {
    if (address === this.#configured) this.#hasConfiguredFailed = true;
    const all = this.#all;
    this.#current = all[all.indexOf(address) + 1];
    return this.#current !== undefined;
  }

  responded(address: string, advertised: string | undefined): void {
    this.#current = address;
    this.advertised = advertised;
    if (address === this.#configured) this.#hasConfiguredFailed = false;
  }
}
