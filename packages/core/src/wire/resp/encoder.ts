/** Encodes a command as a RESP array of bulk strings. Write the result as UTF-8. */
export function encodeCommand(args: readonly (string | number)[]): string {
  // Servers do not reply to an empty command, so every later reply would be matched to the wrong command.
  if (args.length === 0) throw new TypeError('Cannot encode an empty command.');
  let wire = `*${args.length}\r\n`;
  for (const arg of args) {
    const text = String(arg);
    wire += `$${Buffer.byteLength(text)}\r\n${text}\r\n`;
  }
  return wire;
}

export function encodePipeline(commands: readonly (readonly (string | number)[])[]): string {
  return commands.map(encodeCommand).join('');
}
