/** What `orrery sim --steps` prints. */

import type { CommandSteps } from '../api/types';

export function formatSteps(commands: readonly CommandSteps[]): string {
  const lines = commands.flatMap(({ command, at, steps }) => [
    '',
    `${at.toFixed(3)} s  ${command}`,
    ...steps.map(
      ({ from, text }, i) => `  ${i + 1}. ${formatDelay(from - at).padStart(8)}  ${text}`,
    ),
  ]);
  return lines.map((line) => `${line}\n`).join('');
}

function formatDelay(seconds: number): string {
  return seconds < 1 ? `+${Math.round(seconds * 1_000)} ms` : `+${seconds.toFixed(1)} s`;
}
