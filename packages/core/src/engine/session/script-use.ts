import { argsOf, type Request } from '../protocol/request.ts';
import type { Script, Scripts } from './scripts.ts';

/** What became of a command of the kind `script`. */
export interface ScriptUse {
  readonly request: Request;
  readonly user: string;
  /** The server that has run the command without an error, if any. */
  readonly ranOn: string | undefined;
}

/** Records an `EVAL`, `EVALSHA` or `SCRIPT` command. Returns `false` if a script has run whose text is unknown. */
export function recordScript(scripts: Scripts, use: ScriptUse): boolean {
  const { request, ranOn } = use;
  const script = scriptOf(scripts, use);
  if (script && ranOn !== undefined) scripts.markOn(ranOn, script);
  return script !== undefined || ranOn === undefined || !isEvalSha(request);
}

function isEvalSha({ command }: Request): boolean {
  return command.name.startsWith('evalsha');
}

/** The known script that an `EVALSHA` calls. */
export function calledScript(scripts: Scripts, request: Request): Script | undefined {
  return isEvalSha(request) ? scripts.get(argsOf(request, 2)[1] ?? '') : undefined;
}

function scriptOf(scripts: Scripts, { request, user, ranOn }: ScriptUse): Script | undefined {
  if (isEvalSha(request)) return calledScript(scripts, request);
  const isEval = request.command.name !== 'script';
  const [, first, second] = argsOf(request, isEval ? 2 : 3);
  // Client libraries assume that a script is loaded once they have sent it, even if it failed.
  if (isEval) return first === undefined ? undefined : scripts.add(first, user);
  const subcommand = ranOn === undefined ? undefined : first?.toLowerCase();
  if (subcommand === 'flush') scripts.clear();
  return subcommand === 'load' && second !== undefined ? scripts.add(second, undefined) : undefined;
}
