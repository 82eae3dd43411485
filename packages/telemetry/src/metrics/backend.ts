export type Labels = Readonly<Record<string, string>>;

export interface Sample {
  readonly labels: Labels;
  /** `NaN` means unknown. */
  readonly value: number;
}

export interface Definition {
  /** The name in Prometheus. */
  readonly name: string;
  readonly help: string;
  /** How an `AggregatorRegistry` combines the values of cluster workers. Default: `sum`. */
  readonly aggregator?: 'max' | 'sum';
  /** The value for a closed resolver, if the library cannot end a series. Default: its last value. */
  readonly valueAfterClose?: number;
}

/** A metric that is read at each collection. */
export interface Observable extends Definition {
  readonly type: 'counter' | 'gauge';
}

export interface Counter {
  add(labels: Labels, amount: number): void;
}

export interface Histogram {
  /** Exports a series before its first value, if the library can. */
  start(labels: Labels): void;
  record(labels: Labels, value: number): void;
}

/** Translates metrics for one library. Each method creates its metric only if that does not exist yet. */
export interface Backend {
  observe(definition: Observable, read: () => readonly Sample[]): void;
  counter(definition: Definition): Counter;
  histogram(definition: Definition, buckets: readonly number[]): Histogram;
}
