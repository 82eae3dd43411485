// Programs that use the exported types in annotations.
import type { ConnectOptions, DurableOptions, FailoverStream, ServerOptions } from '@switchmaster/core';

export const codes: string[] = [];
export const connect: ConnectOptions = { readOnly: true, onRetry: (error) => void codes.push(error.code) };

export const announced = (stream: FailoverStream): number => stream.announcedBytes;
export const database = (stream: FailoverStream): number | undefined => stream.database;
export const hasLostWrites = (stream: FailoverStream): boolean => stream.hasLostWrites;

export const all: DurableOptions = { replicas: 'all' };
export const copies = (durable: DurableOptions): number => (durable.replicas ?? 1) + 1;

export const password = (server: ServerOptions): string | undefined => server.password;
