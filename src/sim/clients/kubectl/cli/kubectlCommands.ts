import { APPLY_COMMANDS } from './applyCommands';
import { AUTH_COMMANDS } from './authCommands';
import { CERTIFICATE_COMMANDS } from './certificateCommands';
import { withRecordFlag } from './changeCause';
import { CLUSTER_COMMANDS } from './clusterCommands';
import { CONFIG_COMMANDS } from './configCommands';
import { CONTAINER_COMMANDS } from './containerCommands';
import { CREATE_ACCESS_COMMANDS } from './createAccess';
import { CREATE_COMMANDS } from './createCommands';
import { DEBUG_COMMAND } from './debugCommand';
import { DELETE_COMMAND } from './deleteCommand';
import { DESCRIBE_COMMANDS } from './describe/describeCommand';
import { EDIT_COMMANDS } from './editCommands';
import { EXPLAIN_COMMAND } from './explainCommand';
import { EXPOSE_COMMAND } from './exposeCommand';
import { GET_COMMAND } from './getCommand';
import { KUSTOMIZE_COMMAND } from './kustomize/command';
import { LABEL_AND_NODE_COMMANDS } from './labelAndNodeCommands';
import type { KubectlCommand } from './program';
import { REPLACE_COMMANDS } from './replaceCommands';
import { ROLLOUT_COMMANDS } from './rolloutCommands';
import { AUTOSCALE_COMMAND, RUN_COMMAND } from './runCommands';
import { SET_COMMANDS } from './setCommands';
import { SET_SUBJECT_COMMANDS } from './setSubjectCommands';
import { WAIT_COMMAND } from './waitCommand';

/**
 * All supported kubectl commands, in the order of `kubectl help`. To add one, add it to the list in
 * its own file.
 */
export const KUBECTL_COMMANDS: readonly KubectlCommand[] = [
  GET_COMMAND,
  ...DESCRIBE_COMMANDS,
  ...APPLY_COMMANDS,
  ...REPLACE_COMMANDS,
  ...EDIT_COMMANDS,
  KUSTOMIZE_COMMAND,
  DELETE_COMMAND,
  RUN_COMMAND,
  EXPOSE_COMMAND,
  AUTOSCALE_COMMAND,
  ...CREATE_COMMANDS,
  ...CREATE_ACCESS_COMMANDS,
  ...SET_COMMANDS,
  ...SET_SUBJECT_COMMANDS,
  ...ROLLOUT_COMMANDS,
  ...LABEL_AND_NODE_COMMANDS,
  WAIT_COMMAND,
  ...AUTH_COMMANDS,
  ...CERTIFICATE_COMMANDS,
  ...CONTAINER_COMMANDS,
  DEBUG_COMMAND,
  EXPLAIN_COMMAND,
  ...CLUSTER_COMMANDS,
  ...CONFIG_COMMANDS,
].map(withRecordFlag);

/** Real commands that are not modeled, each with an alternative to suggest, or ''. */
export const UNMODELED_COMMANDS: Readonly<Record<string, string>> = {
  cp: 'try kubectl exec POD -- cat FILE > FILE',
  plugin: '',
  completion: 'press Tab',
  'config set': 'edit ~/.kube/config',
  'config unset': 'edit ~/.kube/config',
  'config rename-context': 'edit ~/.kube/config',
  'apply edit-last-applied': 'try kubectl apply',
  'apply set-last-applied': 'try kubectl apply',
  'cluster-info dump': 'try kubectl get all -A -o yaml',
  'auth reconcile': 'try kubectl apply',
};
