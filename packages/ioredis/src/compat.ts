import type { ReadReplicasOptions } from '@switchmaster/core';

/** @deprecated Use `ReadReplicasOptions`. */
export type ReadsOptions = ReadReplicasOptions;
