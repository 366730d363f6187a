import { sha256Hex } from '../../../kernel/sha256';

/** Passwords never enter the log: their digest does (the real one is bcrypt). */
export function digestOf(password: string): string {
  return sha256Hex(`etcd ${password}`);
}
