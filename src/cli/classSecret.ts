/** Keeps the secret of a class, so that its room and QR code survive a restart. */

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { generateSecret } from '../protocols/classroom/classProtocol';

/** Each port has its own room. A missing or damaged file is replaced. */
export function loadClassSecret(port: number, warn: (message: string) => void): string {
  const { XDG_STATE_HOME, LOCALAPPDATA } = process.env;
  const stateDir = XDG_STATE_HOME || LOCALAPPDATA || join(homedir(), '.local', 'state');
  const file = join(stateDir, 'orrery', `class-${port}.key`);
  const secret = generateSecret();
  try {
    const saved = existsSync(file) ? readFileSync(file, 'utf8').trim() : '';
    if (/^[\da-f]{64}$/.test(saved)) return saved;
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    writeFileSync(file, `${secret}\n`, { mode: 0o600 });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    warn(
      `cannot use ${file} (${code}), so a restart changes the room; set XDG_STATE_HOME to a writable folder\n`,
    );
  }
  return secret;
}
