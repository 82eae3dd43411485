// `@switchmaster/core/internal/cli`: for the CLI only. It may change in any release.

export { splitInline } from '../engine/protocol/inline.ts';
export { parseRole as parseNodeRole } from '../topology/replies/node-role.ts';
export { parseInfo, parseNumber, toAddress } from '../wire/resp/fields.ts';
export { asMap } from '../wire/resp/reply.ts';
