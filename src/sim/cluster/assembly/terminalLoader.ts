/** Loads the terminal, with kubectl's commands and every tool, for the runs that type a line. */

type Terminal = typeof import('../../machines/terminal/terminal');

let terminal: Terminal | undefined;

export async function loadTerminal({ needsJq = true } = {}): Promise<void> {
  terminal ??= await import('../../machines/terminal/terminal');
  terminal.installPodKubectl();
  if (needsJq) await terminal.loadJq();
}

export function getTerminal(): Terminal | undefined {
  return terminal;
}
