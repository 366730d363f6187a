import { APPLY_COMMANDS } from './applyCommands';
import { AUTH_COMMANDS } from './authCommands';
import { CONTAINER_COMMANDS } from './containerCommands';
import { ACCESS_GENERATORS } from './createAccess';
import { CREATE_COMMANDS } from './createCommands';
import { DELETE_COMMAND } from './deleteCommand';
import { EDIT_COMMANDS } from './editCommands';
import { GET } from './getCommand';
import { MARK_COMMANDS } from './markCommands';
import type { KubectlCommand } from './program';
import { ROLLOUT_COMMANDS } from './rolloutCommands';
import { RUN_COMMANDS } from './runCommands';
import { SET_COMMANDS } from './setCommands';
import { WAIT } from './waitCommand';

/** All commands of kubectl that are there, as `kubectl help` lists them. A new one is a record in its file's list. */
export const KUBECTL_COMMANDS: readonly KubectlCommand[] = [
  ...SET_COMMANDS,
  ...ROLLOUT_COMMANDS,
  ...MARK_COMMANDS,
  WAIT,
  ...AUTH_COMMANDS,
  ...CONTAINER_COMMANDS,
  GET,
  ...APPLY_COMMANDS,
  ...CREATE_COMMANDS,
  ...ACCESS_GENERATORS,
  ...RUN_COMMANDS,
  ...EDIT_COMMANDS,
  DELETE_COMMAND,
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
  'auth reconcile': 'try kubectl apply',
  'set selector': 'try kubectl patch',
  'set subject': 'try kubectl patch',
};
