// Importing this file lets child processes start `pnpm` without a shell.
// npm 12 skips pnpm's install script. The `pnpm` on PATH then stays a script without a shebang, which starts the
// executable in a package such as @pnpm/exe.linux-x64. Neither turbo nor Node.js on macOS can run that script.

import { delimiter, dirname } from 'node:path';

const executable = process.env.npm_execpath ?? '';
if (/@pnpm[\\/]exe\./.test(executable)) process.env.PATH = dirname(executable) + delimiter + process.env.PATH;
