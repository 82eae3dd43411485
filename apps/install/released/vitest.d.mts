// What the type tests import from Vitest. They are only compiled.
export { expectTypeOf } from 'expect-type';
export declare function test(title: string, run: () => unknown): void;
export declare function assertType<T>(value: T): void;
export { test as describe, test as it };
