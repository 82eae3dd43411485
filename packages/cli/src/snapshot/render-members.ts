import { formatAddress } from '@switchmaster/core';
import Table from 'cli-table3';
import type { Colors } from '../terminal/output.ts';
import type { MemberRow } from './members.ts';

/** Labels for the states whose JSON names do not explain themselves. */
const stateLabels: Readonly<Partial<Record<MemberRow['state'], string>>> = {
  silent: 'timed out',
  busy: 'busy running a script',
  full: 'maxclients reached',
  misconf: 'cannot write to disk',
  refused: 'credentials refused',
  protected: 'protected mode',
  certificate: 'certificate rejected',
};

export function renderMembers(members: readonly MemberRow[], colors: Colors): string {
  const table = new Table({
    style: { head: [], border: [], 'padding-left': 0, 'padding-right': 0 },
    chars: { ...noBorders, left: '  ', middle: '   ' },
  });
  for (const { role, address, version, state } of members) {
    const shown = state === 'ok' ? colors.green(state) : colors.red(stateLabels[state] ?? state);
    table.push([role, formatAddress(address), version ?? '', shown]);
  }
  return table.toString().replaceAll(/ +$/gm, '');
}

const noBorders = {
  top: '',
  'top-mid': '',
  'top-left': '',
  'top-right': '',
  mid: '',
  'mid-mid': '',
  left: '',
  'left-mid': '',
  bottom: '',
  'bottom-mid': '',
  'bottom-left': '',
  'bottom-right': '',
  right: '',
  'right-mid': '',
};
