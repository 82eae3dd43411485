/** Has JSDoc. */
export function documented(): void {}

export function undocumented(): void {}

export type Undocumented = string;
