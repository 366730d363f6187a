/**
 * The openssl subcommands for keys (`genrsa`, `genpkey`, `rsa`, `pkey`), hashes (`dgst`) and random
 * bytes (`rand`). There is no real cryptography: a key is only an identifier.
 */

import { sha256Hex } from '../../../base/kernel/sha256';
import type { Program } from '../../../clients/kubectl/cli/program';
import type { KubectlState } from '../../../clients/kubectl/types';
import {
  deriveHex,
  formatPem,
  formatPublicKey,
  getKeyBits,
  KEY_ID_DIGITS,
} from '../../../kube/api/pki/certificates';
import { UnsimulatedError } from '../../../nodes/shell/limits';
import { getTime } from '../../tool/machine';
import { inspect } from '../../tool/tool';
import { type Call, fail, loadKey, type OpensslCommand, toNumber, writeOutput } from './command';

const NOTICE = 'Orrery: keys here are stand-ins without cryptography, so they protect nothing.';
/**
 * The simulated duration of key generation. A key's identifier is derived from the time, so this
 * pause also makes consecutive keys differ.
 */
const GENERATION_MICROS = 100_000;
const MIN_KEY_BITS = 512;
const MAX_KEY_BITS = 16_384;
/** A key of any other size has the size appended to its identifier, as in `…-4096`. */
const DEFAULT_KEY_BITS = 2048;
const SHA256_DIGITS = 64;
const MAX_RANDOM_BYTES = 4_096;
/** Random bytes are derived from the time, so the clock must advance between two calls. */
const RANDOM_MICROS = 1_000;
/**
 * For a public key, `-outform der` prints this prefix and the key's identifier in place of real DER
 * bytes.
 */
const DER_PREFIX = 'DER of the key ';

export const NO_BYTES = '(Orrery does not simulate the bytes of keys and signatures)';

/**
 * Returns a made-up RSA modulus in hexadecimal. It begins with `c`, because the highest bit of a
 * real modulus is set.
 */
export const getModulus = (keyId: string): string =>
  `c${deriveHex(`modulus ${keyId}`, Math.ceil(getKeyBits(keyId) / 8) * 2 - 1)}`;

export const formatModulus = (keyId: string): string =>
  `Modulus=${getModulus(keyId).toUpperCase()}`;

function formatKey({ options }: Call, keyId: string): string {
  return formatPem(options.has('traditional') ? 'RSA PRIVATE KEY' : 'PRIVATE KEY', keyId);
}

/** Writes a new key, and returns its identifier. */
export function* createKey(call: Call, path: string | undefined, size = '2048'): Program<string> {
  const { io } = call;
  const bits = toNumber(call, size);
  if (bits < MIN_KEY_BITS || bits > MAX_KEY_BITS) fail('Error setting RSA length');
  yield { kind: 'pause', after: GENERATION_MICROS };
  const digits = deriveHex(`openssl ${io.node} ${path} ${getTime(io)}`, KEY_ID_DIGITS);
  const keyId = bits === DEFAULT_KEY_BITS ? digits : `${digits}-${bits}`;
  writeOutput(call, path, formatKey(call, keyId));
  const wasNoticeShown = yield* inspect((entities) =>
    (entities.get('kubectl/kubectl')?.state as KubectlState | undefined)?.commands.some(
      ({ output }) => output.includes(NOTICE),
    ),
  );
  if (!wasNoticeShown) io.err(`${NOTICE}\n`);
  return keyId;
}

const genrsa: OpensslCommand = {
  options: 'out= traditional F4 f4',
  hasOperands: true,
  *run(call) {
    yield* createKey(call, call.options.get('out'), call.operands[0]);
    return 0;
  },
};

const genpkey: OpensslCommand = {
  options: 'out= algorithm= pkeyopt= quiet',
  *run(call) {
    const { options } = call;
    if (options.get('algorithm')?.toUpperCase() !== 'RSA')
      throw new UnsimulatedError('a key that is not RSA', 'write -algorithm RSA');
    yield* createKey(
      call,
      options.get('out'),
      options.get('pkeyopt')?.replace('rsa_keygen_bits:', ''),
    );
    return 0;
  },
};

const convertKey: OpensslCommand = {
  options: 'in= out= pubin pubout outform= noout text check modulus traditional',
  run(call) {
    const { name, io, options } = call;
    const isPublic = options.has('pubin');
    const keyId = loadKey(io, options.get('in'), isPublic ? 'public key' : 'private key');
    const size = `${getKeyBits(keyId)} bit`;
    const title = isPublic ? `Public-Key: (${size})` : `Private-Key: (${size}, 2 primes)`;
    const lines = [
      options.has('text') && `${title}\n${NO_BYTES}\n`,
      options.has('modulus') && `${formatModulus(keyId)}\n`,
      options.has('check') && (name === 'rsa' ? 'RSA key ok\n' : 'Key is valid\n'),
    ];
    if (!options.has('noout')) {
      if (name === 'rsa') io.err('writing RSA key\n');
      const isDer = options.get('outform')?.toLowerCase() === 'der';
      if (isPublic || options.has('pubout'))
        lines.push(isDer ? DER_PREFIX + keyId : formatPublicKey(keyId));
      else if (isDer) throw new UnsimulatedError('a private key in DER');
      else lines.push(formatKey(call, keyId));
    }
    writeOutput(call, options.get('out'), lines.filter(Boolean).join(''));
    return 0;
  },
};

const digest: OpensslCommand = {
  options: 'sha256 hex',
  hasOperands: true,
  run({ io, operands }) {
    for (const path of operands.length > 0 ? operands : ['-']) {
      const text =
        io.read(path) ?? (path === '-' ? '' : fail(`${path}: No such file or directory`));
      // For a public key in DER, print the hash that `kubeadm join` expects in
      // --discovery-token-ca-cert-hash.
      const hash = text.startsWith(DER_PREFIX)
        ? deriveHex(`pin ${text.slice(DER_PREFIX.length)}`, SHA256_DIGITS)
        : sha256Hex(text);
      io.out(`SHA2-256(${path === '-' ? 'stdin' : path})= ${hash}\n`);
    }
    return 0;
  },
};

const rand: OpensslCommand = {
  options: 'hex base64 out=',
  hasOperands: true,
  *run(call) {
    const { io, options, operands } = call;
    const count = toNumber(call, operands[0] ?? '');
    if (count < 1 || count > MAX_RANDOM_BYTES || !(options.has('hex') || options.has('base64')))
      throw new UnsimulatedError(
        'this openssl rand',
        'ask for 1 to 4096 bytes, with -hex or -base64',
      );
    yield { kind: 'pause', after: RANDOM_MICROS };
    const hex = deriveHex(`rand ${io.node} ${getTime(io)}`, 2 * count);
    const bytes = hex.replace(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16)));
    const text = options.has('hex') ? `${hex}\n` : btoa(bytes).replace(/.{1,64}/g, '$&\n');
    writeOutput(call, options.get('out'), text);
    return 0;
  },
};

export const KEY_COMMANDS = {
  genrsa,
  genpkey,
  rsa: convertKey,
  pkey: convertKey,
  dgst: digest,
  sha256: digest,
  rand,
};
