import type { Place, Proxy } from '@switchmaster/proxy';
import { formatAddress, isSwitchmasterError, type SwitchmasterError } from '@switchmaster/core';
import type { Output } from '../output.ts';
import { clockMs, type Happening } from '../watch/happening.ts';
import { sayHappening } from '../watch/words.ts';

/** Says where the proxy listens, and what happens to the master. */
export function keepJournal(proxy: Proxy, output: Output): void {
  const { address, replicas, status, resolver } = proxy;
  output.json({ type: 'listening', at: clockMs(), address, replicas, status });
  output.text(line(clockMs(), `listens at ${say(address)}`));
  if (replicas) output.text(line(clockMs(), `leads readers from ${say(replicas)}`));
  if (status) output.text(line(clockMs(), `tells how it is at ${say(status)}`));
  const tell = (happening: Happening): void => {
    output.json(happening);
    output.text(line(happening.at, sayHappening(happening).what));
  };
  resolver.on('hold', (event) => tell({ type: 'hold', ...event }));
  resolver.on('release', (event) => tell({ type: 'release', ...event }));
  resolver.on('switch', (event) => tell({ type: 'switch', ...event }));
  const complain = ({ code, message }: SwitchmasterError): void =>
    tell({ type: 'trouble', at: clockMs(), code, message });
  resolver.on('error', complain);
  // No event reports an unknown name, since the name may still appear. The operator needs to know all the same.
  resolver.master().catch((error: unknown) => {
    if (isSwitchmasterError(error) && error.code === 'NAME_UNKNOWN') complain(error);
  });
}

function line(at: number, text: string): string {
  return `${new Date(at).toISOString()} ${text}`;
}

function say(place: Place): string {
  return 'path' in place ? place.path : formatAddress(place);
}
