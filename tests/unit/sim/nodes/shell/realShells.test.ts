/**
 * `realShells.json` has the output and `[exit code]` of `sh -c SCRIPT 2>&1` in an empty directory,
 * recorded with Debian 12's BusyBox 1.35, dash 0.5.12 with GNU tools, and Bash 5.2.
 */

import { beforeAll, describe, expect, test } from 'vitest';
import { loadJq } from '../../../../../src/sim/nodes/shell/jq/load';
import { DEBIAN_TOOLS } from '../../../../../src/sim/nodes/shell/toolSets';
import recorded from './realShells.json';
import { DEBIAN, runScript, type Setup } from './runScript';

const TERMINAL_TOOLS = [...DEBIAN_TOOLS, 'column', 'jq'];

const SETUPS: readonly (readonly ['ash' | 'dash' | 'bash' | 'terminal', Setup])[] = [
  ['ash', {}],
  ['dash', { machine: DEBIAN }],
  [
    'bash',
    {
      machine: { ...DEBIAN, tools: [...DEBIAN_TOOLS, 'hexdump', 'strings', 'xxd'] },
      shell: 'bash',
    },
  ],
  [
    'terminal',
    {
      machine: { ...DEBIAN, role: 'workstation', tools: TERMINAL_TOOLS, hasJq: true },
      shell: 'bash',
    },
  ],
];

beforeAll(loadJq);

describe.each(SETUPS)('%s', (dialect, setup) => {
  const rows = recorded.filter((row) => row[dialect] !== undefined);
  test.each(rows.map((row) => [row.script, row[dialect]] as const))('%s', (script, expected) => {
    const { text, code } = runScript(script, setup);
    expect(`${text}[${code}]`).toBe(expected);
  });
});
