/** A `client` function as source code, for a caller that generates it. */
export class ClientSource {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}
