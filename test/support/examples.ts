export interface Example {
  /** The heading of its section. */
  readonly heading: string;
  readonly code: string;
  /** The text of the comments that follow its `console.log()` calls. */
  readonly expectedOutput: readonly string[];
}

/** Extracts the `ts` code blocks of a Markdown page, in order. */
export function parseExamples(readme: string): Example[] {
  return readme.split(/^#+ /m).flatMap((section) => {
    const [heading = ''] = section.split('\n', 1);
    return [...section.matchAll(/^```ts\n([^]*?)^```$/gm)].map(([, code = '']) => ({
      heading,
      code,
      expectedOutput: [...code.matchAll(/console\.log\(.*\); \/\/ (.*)$/gm)].map(([, text = '']) => text),
    }));
  });
}

/**
 * Joins the `js` blocks that start with the comment `// NAME.mjs`, or `// NAME.mjs, for LIBRARY`, into one module, in
 * which they need not import each other.
 */
export function joinFiles(page: string, names: readonly string[], library: string = 'ioredis'): Example {
  const blocks = [...page.matchAll(/^```js\n([^]*?)^```$/gm)].map(([, code = '']) => code);
  const lines = names.flatMap((name) => {
    const firstLine = new RegExp(`^// ${name}\\.mjs(, for ${library})?\n`);
    const block = blocks.find((code) => firstLine.test(code));
    if (block === undefined) throw new Error(`The page has no file ${name}.mjs.`);
    return block.split('\n');
  });
  const isNeeded = (line: string, index: number): boolean =>
    !line.startsWith('import ') || (!line.includes("'./") && lines.indexOf(line) === index);
  return { heading: names.join(', '), code: lines.filter(isNeeded).join('\n'), expectedOutput: [] };
}

/**
 * Replaces the placeholders `['s1:26379', …]`, `['127.0.0.1:26379']` and `[{ host: 's1', port: 26379 }, …]` with the addresses of real
 * sentinels.
 */
export function withSentinels(
  code: string,
  sentinels: readonly { readonly host: string; readonly port: number }[],
): string {
  return code.replaceAll(
    /\[\s*(?:'(?:s1|127\.0\.0\.1):26379'|\{ host: 's1', port: 26379 \})[^\]]*\]/g,
    JSON.stringify(sentinels),
  );
}

/** The README's first program waits between its writes, so that its reader has time to start a failover. */
export function withoutWaiting(example: Example): Example {
  return { ...example, code: example.code.replace('await setTimeout(100);', '') };
}
