/** Gives made-up values to the Secrets that a shell line creates or patches. */

import { isSameJson } from '../../sim/base/kernel/json';
import { readYaml } from '../../sim/base/text/yamlReader';
import { MADE_UP_VALUE, makeUpOperation, makeUpSecret } from './removeSecrets';

const SUBSTITUTION = String.raw`\$\([^)]*\)`;
/** A quoted or substituted piece of a shell word, or an escaped character. */
const QUOTED = String.raw`'[^']*'|"(?:\\.|${SUBSTITUTION}|(?!\$\()[^"\\])*"|${SUBSTITUTION}|\\.`;
/** From this word to the end of its command. */
const COMMAND = new RegExp(String.raw`\b(?:create|patch)\s(?:${QUOTED}|[^'"\\;|&\n])*`, 'gs');
const SHELL_WORD = new RegExp(String.raw`(?:${QUOTED}|[^'"\\\s()])+`, 'gs');
const WORD_PIECE = new RegExp(String.raw`${QUOTED}|\$\{?\w+\}?`, 'gs');
const EXPANSION = new RegExp(String.raw`\\(["\\$\n])|${SUBSTITUTION}|\$\{\w+\}|\$\w+`, 'g');
const CREATES_SECRET = /^create(?:\s.*)?\ssecrets?\s(?:.*\s)?(?:generic|docker-registry)\s/s;
/** The flags of `kubectl patch` whose value may be the next word. */
const FLAG_WITH_VALUE = /^(?:-[npo]|--(?:namespace|patch|type|output|context|field-manager))$/;
const VALUE_FLAG = /^(--from-literal|--docker-password)(?:=(.*))?$/s;
const PATCH_FLAG = /^(--patch(?:=|$)|-p=?)(.*)/s;
/** Stands for the output of a command or variable, which `data` needs in base64. */
const EXPANDED = 'AAAA';
const FIELD_NAME = /^[\w./$-]+$/;

/** A shell variable on its way into a Secret, such as `export DB_PASSWORD=…`, if it is no substitution. */
const PASSWORD_VARIABLE = new RegExp(
  String.raw`((?:^|[;&\n])[ \t]*(?:export +)?(?:\w*_)?(?:PW|PASS|\w*PASSWORD|PASSWD)=)(?!"?\$)(?:${QUOTED}|[^'"\\\s;&|])+`,
  'gi',
);

export function removeSecretLiterals(line: string): string {
  return line.replace(PASSWORD_VARIABLE, `$1${MADE_UP_VALUE}`).replace(COMMAND, (command) => {
    if (CREATES_SECRET.test(command)) return makeUpFlagValues(command);
    return patchesSecret(command) ? makeUpPatches(command) : command;
  });
}

function makeUpFlagValues(command: string): string {
  /** The flag whose value is the next word. */
  let openFlag: string | undefined;
  return command.replace(SHELL_WORD, (word) => {
    if (word === '\\\n') return word;
    const unquoted = word.replace(/\\\n|['"]/g, '');
    const flagBefore = openFlag;
    openFlag = undefined;
    if (flagBefore !== undefined) return makeUpFlagValue(flagBefore, unquoted);
    const [, flag, value] = VALUE_FLAG.exec(unquoted) ?? [];
    if (flag !== undefined && value !== undefined) return `${flag}=${makeUpFlagValue(flag, value)}`;
    openFlag = flag;
    return word;
  });
}

function makeUpFlagValue(flag: string, value: string): string {
  const [key = ''] = (flag === '--from-literal' && /^[\w.-]+=/.exec(value)) || [];
  return key + MADE_UP_VALUE;
}

function patchesSecret(command: string): boolean {
  const [verb, ...words] = command.replaceAll('\\\n', '').match(SHELL_WORD) ?? [];
  const resource = words.find(
    (word, i) => !word.startsWith('-') && !FLAG_WITH_VALUE.test(words[i - 1] ?? ''),
  );
  return verb === 'patch' && /^secrets?(?:[/.]|$)/i.test(unquote(resource ?? ''));
}

function makeUpPatches(command: string): string {
  let isPatchNext = false;
  return command.replace(SHELL_WORD, (word) => {
    if (word === '\\\n') return word;
    const [, flag = '', value = word] = (!isPatchNext && PATCH_FLAG.exec(word)) || [];
    const isPatch = isPatchNext || (flag !== '' && value !== '');
    isPatchNext = value === '';
    return isPatch ? flag + makeUpPatch(value) : word;
  });
}

/** Takes and returns a shell word. A patch that cannot be read keeps only its punctuation. */
function makeUpPatch(word: string): string {
  const read = readYaml(unquote(word));
  const patch = 'value' in read ? read.value : null;
  if (typeof patch !== 'object' || patch === null || !hasOnlyFieldNames(patch))
    return word.replace(/[\p{L}\p{N}]/gu, 'x');
  const madeUp = Array.isArray(patch) ? patch.map(makeUpOperation) : makeUpSecret(patch);
  return isSameJson(madeUp, patch) ? word : `'${JSON.stringify(madeUp).replaceAll("'", "'\\''")}'`;
}

function unquote(word: string): string {
  return word.replace(WORD_PIECE, (piece) => {
    if (piece.startsWith("'")) return piece.slice(1, -1);
    if (piece.startsWith('\\')) return piece.slice(1);
    if (piece.startsWith('$')) return EXPANDED;
    return piece.slice(1, -1).replace(EXPANSION, (_, escaped) => escaped ?? EXPANDED);
  });
}

/** With misplaced quotes, YAML reads a value as part of a key. */
function hasOnlyFieldNames(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return true;
  return Object.entries(value).every(
    ([name, field]) => FIELD_NAME.test(name) && hasOnlyFieldNames(field),
  );
}
