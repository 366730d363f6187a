import { KINDS } from '../components/apiserver/kinds';
import { storedObjects } from '../components/apiserver/objects';
import type { ClusterWorld } from '../components/contract';
import { CTL_VERBS } from '../components/etcd/ctl/commands';
import { membersIn, newestStore } from '../components/etcd/members';
import { keysAt, prefixInterval } from '../components/etcd/mvcc/keys';
import { KUBECTL_COMMANDS } from '../components/kubectl/cli/kubectlCommands';
import { commandIn, GLOBAL_FLAGS } from '../components/kubectl/cli/kubectlLine';
import { CONTEXT_NAMESPACE } from '../components/kubectl/cli/program';
import { isCalled } from '../components/kubectl/sim/errands';
import type { KubectlState } from '../components/kubectl/types';
import type { Queries } from './types';

/** What Tab offers in the console. It looks into the newest store and asks no server, so it is no part of the run. */

/** Whole words that may stand for the last one of `before`, sorted. */
export function completionsOf(
  world: ClusterWorld,
  { tool, before }: Queries['completions']['ask'],
): string[] {
  const words = (before.split(/[|;&\n]/).at(-1) ?? '').trimStart().split(/\s+/);
  const word = words.pop() ?? '';
  const [program, ...given] = words;
  const all = () => {
    if (program === 'etcdctl') return ofEtcdctl(world, given, word);
    if (program === 'kubectl' || program === 'k') return ofKubectl(world, given, word);
    if (tool === 'etcdctl')
      return [...ofEtcdctl(world, words, word), ...(program || !word ? [] : ['etcdctl'])];
    return program === undefined ? PROGRAMS : filesIn(world);
  };
  return [...new Set(all())].filter((one) => one.startsWith(word)).sort();
}

const PROGRAMS = 'kubectl etcdctl sleep clear cat ls echo grep head tail sort wc base64'.split(' ');

/** The next word of the names that begin with these. */
function following(names: readonly string[], words: readonly string[]): string[] {
  return names
    .map((name) => name.split(' '))
    .filter((name) => words.every((word, i) => name[i] === word))
    .flatMap((name) => name[words.length] ?? []);
}

function ofEtcdctl(world: ClusterWorld, words: readonly string[], word: string): string[] {
  const plain = words.filter((one) => !one.startsWith('-'));
  const verb = CTL_VERBS.find(({ name }) => `${plain.join(' ')} `.startsWith(`${name} `));
  if (words.at(-1) === '-w') return ['simple', 'json', 'fields', 'table'];
  if (word.startsWith('-'))
    return [...(verb?.flags ?? []), 'endpoints=', 'user=', 'write-out=', 'command-timeout='].map(
      (flag) => `--${flag}`,
    );
  if (verb === undefined)
    return following(
      CTL_VERBS.map(({ name }) => name),
      plain,
    );
  const store = newestStore(membersIn(world));
  if (store === null || !/^(get|put|del|watch)$/.test(plain.join(' '))) return [];
  // Folder by folder, as a shell does with paths.
  return keysAt(store, prefixInterval(word), store.revision).map(({ key }) =>
    key.slice(0, key.indexOf('/', word.length) + 1 || undefined),
  );
}

function textsIn(world: ClusterWorld) {
  return (world.entities.get('kubectl/kubectl')?.state as KubectlState | undefined)?.texts;
}

function filesIn(world: ClusterWorld): string[] {
  return [...(textsIn(world)?.keys() ?? [])].filter((name) => !name.startsWith('.'));
}

const FORMATS = ['wide', 'yaml', 'json', 'name', 'jsonpath=', 'custom-columns='];
/** Those whose words are no objects that exist. */
const NAMELESS = /^(create|run|apply|replace|diff|config|api-|version|cluster-info|events|auth)/;

function ofKubectl(world: ClusterWorld, words: readonly string[], word: string): string[] {
  const found = commandIn(words);
  const flags = Object.entries({ ...GLOBAL_FLAGS, ...found?.command.flags });
  const takesValue = (written = '') =>
    flags.some(
      ([names, kind]) =>
        /text|list/.test(kind) &&
        names.split(',').some((name) => written === `${name.length > 1 ? '--' : '-'}${name}`),
    );
  const argsOf = (all: readonly string[]) =>
    all.filter((one, i) => !one.startsWith('-') && !takesValue(all[i - 1]));
  const namespace =
    /(?:^| )(?:-n|--namespace)[ =](\S+)/.exec(words.join(' '))?.[1] ??
    (textsIn(world)?.get(CONTEXT_NAMESPACE)?.trim() || 'default');
  const namesOf = (type: string) => {
    const kind = KINDS.find(isCalled(type));
    return storedObjects(newestStore(membersIn(world)))
      .filter((one) => one.kind === kind?.kind)
      .filter(({ metadata }) => !kind?.isNamespaced || metadata.namespace === namespace)
      .map(({ metadata }) => metadata.name);
  };
  const valuesOf = (flag: string) => {
    if (/^(-n|--namespace)$/.test(flag)) return namesOf('namespace');
    if (/^(-f|--filename|<|>>?)$/.test(flag)) return filesIn(world);
    if (flag === '--dry-run') return ['client', 'server', 'none'];
    return /^(-o|--output)$/.test(flag) ? FORMATS : [];
  };

  const [, flag] = /^(-[^=]+)=/.exec(word) ?? [];
  if (flag !== undefined) return valuesOf(flag).map((value) => `${flag}=${value}`);
  if (word.startsWith('-'))
    return flags.map(([names, kind]) => `--${names.split(',')[0]}${kind === 'switch' ? '' : '='}`);
  const last = words.at(-1) ?? '';
  if (takesValue(last) || /^[<>]/.test(last)) return valuesOf(last);
  const next = following(
    KUBECTL_COMMANDS.map(({ name }) => name),
    argsOf(words),
  );
  if (found === null || next.length > 0 || NAMELESS.test(found.command.name)) return next;

  const [type, name] = word.split('/');
  if (type !== undefined && name !== undefined) return namesOf(type).map((one) => `${type}/${one}`);
  const written = found.command.impliedKind ?? argsOf(found.words)[0];
  if (written !== undefined) return namesOf(written);
  const listed = word.slice(0, word.lastIndexOf(',') + 1);
  return KINDS.filter(({ isQuestion }) => !isQuestion).map(({ resource }) => listed + resource);
}
