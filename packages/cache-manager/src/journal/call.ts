/** A call of the store that changes keys. */
export interface Call {
  /** The prefix of the namespace, with which its keys begin. */
  readonly prefix: string;
  /** Its position among the store's calls. Those on one key take effect in this order. */
  readonly sequence: number;
}
