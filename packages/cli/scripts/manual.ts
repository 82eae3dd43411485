import { readFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { parseSetting } from '@switchmaster/core/internal';
import type { Command } from 'commander';
import { format, type FormatConfig } from 'oxfmt';
import { initialState, type Context } from '../src/terminal/context.ts';
import { createProgram } from '../src/main.ts';

const intro = `<!-- Generated from --help by "pnpm --filter switchmaster run manual". -->

# switchmaster(1)

The flags of each command, as \`--help\` prints them. For what the commands do, with examples, see
[packages/cli](../packages/cli/README.md).`;

const connection = `## Connection

Every command takes these flags. One responding sentinel is enough to discover the others. Without \`--name\`, \`doctor\` and \`watch\`
cover every master that the sentinels monitor. The other commands need \`--name\` if there are several.

\`--url redis://localhost:6379\` connects to a standalone node, for \`watch\`, \`drill\` and \`proxy\`.`;

const environment = `## Environment

Most connection flags have [a variable](options.md#from-the-environment), such as \`SWITCHMASTER_NODE_CA\` for \`--node-ca\`. Those that mirror redis-cli, such as \`-h\` and \`-p\`, have no \`SWITCHMASTER_*\` variable. Flags
override the environment, which overrides the config file. The \`REDIS_*\` variables come last.

Passwords come from a variable, from the first line of a file, from stdin (\`-\`; the sentinels' is the first line), or from the config
file. \`REDISCLI_AUTH\` and \`-a\` apply to servers for which no other password is set, but not to the sentinels if only the nodes use TLS. Other users of the host can see \`-a\`.

\`NO_COLOR\` turns colors off, \`FORCE_COLOR\` turns them on in a pipe.`;

const files = `## Files

\`switchmaster.json\` or \`switchmaster.yaml\` in the working directory, or the nearest one above it. Every key is optional.
Paths are relative to the file. Comments and trailing commas are allowed.

\`\`\`json
{
  "name": "mymaster",
  "sentinels": ["s1:26379", "s2:26379", "s3:26379"],
  "sentinel": { "username": "app", "passwordFile": "sentinel-password" },
  "node": { "username": "app", "passwordFile": "node-password", "ca": "ca.pem" },
  "mapAddress": { "10.0.0.1:6379": "localhost:7001" },
  "timeoutMs": 2000
}
\`\`\`

Passwords and address mappings are ignored if a flag or variable with higher precedence points to other sentinels. \`--config\`
also accepts a \`sentinel.conf\`, and reads the sentinels and passwords of each master from it.

\`url\` can replace \`name\` and \`sentinels\`. \`sentinel\` and \`node\` accept \`tls\` (true or false), `;

const exits = `## Exit codes

| code | meaning                                                         |
| ---- | --------------------------------------------------------------- |
| 0    | Success.                                                        |
| 1    | A fault was found, or the command failed.                       |
| 2    | Invalid flags, environment or config file. Nothing was changed. |
| 3    | No sentinel responds, or none monitors the name.                |
| 130  | Interrupted by Ctrl-C, SIGTERM or SIGHUP.                       |`;

/** Renders the manual from the help of each command, formatted like the other pages. */
export async function renderManual(): Promise<string> {
  const config = await readFile(new URL('../../../.oxfmtrc.json', import.meta.url), 'utf8');
  const { code } = await format('cli.md', unformattedManual(), JSON.parse(config) as FormatConfig);
  return code;
}

function unformattedManual(): string {
  const program = createProgram(emptyContext);
  const commands = program.createHelp().visibleCommands(program);
  const documented = commands.filter((command) => command.name() !== 'help');
  const keys = parseSetting.serverTexts.map((key) => `\`${key}\``).join(', ');
  return [
    intro,
    ...documented.map(section),
    `${connection}\n\n\`\`\`text\n${groupsOf(program.commands[0])['Connection']}\n\`\`\``,
    environment,
    `${files}${keys}.`,
    `${exits}\n`,
  ].join('\n\n');
}

/** The arguments and options of one command, without the connection flags and the examples. */
function section(command: Command): string {
  const { Arguments: args = '', Options: options = '', Rules: rules = '' } = groupsOf(command);
  const own = [args, options.replace(/^ +(-h, )?--help .*$/m, '').trimEnd(), rules];
  return `## ${command.name()}\n\n\`\`\`text\n${own.filter((text) => text.includes('\n')).join('\n\n')}\n\`\`\``;
}

/** The paragraphs of a help text by their first word: `Usage`, `Options`, `Connection`. */
function groupsOf(command: Command | undefined): Record<string, string> {
  const paragraphs = command ? helpOf(command).trim().split('\n\n') : [];
  return Object.fromEntries(paragraphs.map((text) => [/^\w+(?=:\n)/.exec(text)?.[0] ?? text, text]));
}

function helpOf(command: Command): string {
  let text = '';
  command.configureOutput({ writeOut: (part) => void (text += part) }).outputHelp();
  return text;
}

const discard = { write: (): void => {} };
const emptyContext: Context = {
  stdin: Readable.from([]),
  stdout: discard,
  stderr: discard,
  env: {},
  signal: new AbortController().signal,
  stdoutClosed: new AbortController().signal,
  ...initialState,
};
