import { Readable } from 'node:stream';
import { parseSetting } from '@switchmaster/core/internal';
import type { Command } from 'commander';
import { initialState, type Context } from '../src/context.ts';
import { createProgram } from '../src/main.ts';

const intro = `<!-- Made of the program's own help by "pnpm --filter switchmaster run manual". -->

# switchmaster(1)

The flags of each command, as \`--help\` prints them. What the commands are for, with examples:
[packages/cli](../packages/cli/README.md).`;

const connection = `## Connection

Every command takes these. One sentinel that answers is enough: the others are learnt. Without \`--name\`, \`doctor\` and \`watch\`
look at every master that the sentinels know, and the other commands take the only one, or list the names.

\`--url redis://localhost:6379\` names a node without Sentinel, for \`watch\`, \`drill\` and \`proxy\`.`;

const environment = `## Environment

Each of these flags has [a variable](options.md#from-the-environment), such as \`SWITCHMASTER_NODE_CA\` for \`--node-ca\`. Flags go
before the environment, and the environment before the config file; the \`REDIS_*\` of other programs come last.

Passwords come from a variable, from the first line of a file, from stdin (\`-\`; the sentinels' is the first line), or from the config
file. \`REDISCLI_AUTH\` and \`-a\` are for servers that have no password of their own here. Other users of a machine can read \`-a\`.

\`NO_COLOR\` turns colours off, \`FORCE_COLOR\` turns them on in a pipe.`;

const files = `## Files

\`switchmaster.json\` or \`switchmaster.yaml\` in the working folder, or in the nearest one above it. Every key may be left out;
relative paths are relative to the file. Comments and a trailing comma are fine.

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

Its passwords and mappings are not used if a flag or the environment names other sentinels, nor are those of the environment if a flag
does. \`--config\` also takes a sentinel's own \`sentinel.conf\`, which has the other sentinels and the password of the nodes.

\`url\` may stand in place of \`name\` and \`sentinels\`. \`sentinel\` and \`node\` know \`tls\` (true or false), `;

const exits = `## Exit codes

| code | meaning                                                                          |
| ---- | -------------------------------------------------------------------------------- |
| 0    | Fine.                                                                            |
| 1    | Something is wrong, or failed.                                                   |
| 2    | The command line, the environment or the config file is wrong; nothing was done. |
| 3    | Nothing could be asked: no sentinel answers, or none knows the name.             |
| 130  | Interrupted by Ctrl-C, SIGTERM or SIGHUP.                                        |`;

/** The manual page, from what the commands say of themselves. */
export function renderManual(): string {
  const program = createProgram(nowhere);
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

/** Its own arguments and options. The README has the examples. */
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

const silent = { write: (): void => {} };
const nowhere: Context = {
  ...{ stdin: Readable.from([]), stdout: silent, stderr: silent, env: {} },
  signal: new AbortController().signal,
  stdoutClosed: new AbortController().signal,
  ...initialState,
};
