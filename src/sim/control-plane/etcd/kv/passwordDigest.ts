import { sha256Hex } from '../../../base/kernel/sha256';

/** Only a password's digest enters the log. Real etcd uses bcrypt. */
export function hashPassword(password: string): string {
  return sha256Hex(`etcd ${password}`);
}
