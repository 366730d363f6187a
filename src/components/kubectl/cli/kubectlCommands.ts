import { GET } from './getCommand';
import type { KubectlCommand } from './program';

/** All commands of kubectl that are there, as `kubectl help` lists them. A new one is a record in its file's list. */
export const KUBECTL_COMMANDS: readonly KubectlCommand[] = [
  GET,
];

/** Real commands that are not modelled, each with what to do instead; '' = nothing. */
export const LEFT_OUT: Readonly<Record<string, string>> = {
  cp: 'its containers have no files',
  debug: 'its containers run no shell',
  proxy: 'try kubectl get --raw PATH',
  kustomize: 'drop what it prints on the page',
  plugin: '',
  completion: 'press Tab',
  certificate: '',
};
