/** `logs`, `exec`, `attach` and `run -it` in the console, through the API server and a kubelet. */

import { describe, expect, test } from 'vitest';
import type { ApiServerState } from '../../../../../src/sim/control-plane/apiserver/types';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import { runConsoleCommand } from '../../../../support/console';
import { batchJob, KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const script = (name: string, text: string) => ({
  ...{ name, image: 'busybox:1.36', command: ['sh', '-c', text] },
  env: [{ name: 'COLOR', value: 'green' }],
});
const pod = (name: string, spec: object) => ({
  ...{ apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { group: name } } },
  spec: { terminationGracePeriodSeconds: 1, ...spec },
});
const objects = [
  pod('talker', { containers: [script('tool', 'echo good morning; echo bye >&2; sleep 3600')] }),
  pod('counter', {
    containers: [script('main', 'i=0; while true; do echo $i; i=$((i+1)); sleep 1; done')],
  }),
  pod('pair', {
    initContainers: [script('setup', 'echo ready')],
    containers: [script('a', 'echo from a; sleep 3600'), script('b', 'echo from b; sleep 3600')],
  }),
  pod('crasher', { containers: [script('app', 'echo boom; exit 3')] }),
  pod('blocked', {
    initContainers: [script('wait', 'sleep 3600')],
    containers: [script('app', 'true')],
  }),
  batchJob('sum', 'echo $((2+3))'),
  webDeployment(2, 'busybox:1.36', { containers: [script('web', 'hostname; sleep 3600')] }),
];

function startCluster() {
  const cluster = new KubeCluster({ objects, ready: 25 });
  const kubectl = (words: string, seconds = 60) =>
    runConsoleCommand(cluster, `kubectl ${words}`, undefined, seconds);
  const act = (action: { do: string } & Record<string, unknown>, seconds = 1) => {
    cluster.runAction(action);
    cluster.runFor(seconds);
    const { said = [], exit } = cluster.commands.at(-1) ?? {};
    return { screen: said.map(({ text }) => text).join(''), exit };
  };
  const countStreams = () =>
    ['apiserver/apiserver', 'kubelet/node-a'].map(
      (id) => cluster.getState<ApiServerState | KubeletState>(id).streams?.length,
    );
  return { cluster, kubectl, act, countStreams };
}

describe('kubectl logs', () => {
  test.each([
    ['talker', 'good morning\nbye\n', ''],
    ['talker --tail=1', 'bye\n', ''],
    ['talker --tail=0', '', ''],
    ['talker --since=2s', '', ''],
    ['talker --limit-bytes=4', 'good', ''],
    ['-l group=talker --prefix --tail 1', '[pod/talker/tool] bye\n', ''],
    ['pair', 'from a\n', 'Defaulted container "a" out of: a, b, setup (init)\n'],
    ['pair b', 'from b\n', ''],
    ['pair -c setup', 'ready\n', ''],
    ['pair --all-containers', 'ready\nfrom a\nfrom b\n', ''],
    ['crasher -p', 'boom\n', ''],
    ['job/sum', '5\n', ''],
    ['-f job/sum', '5\n', ''],
  ])('%s', (words, stdout, stderr) => {
    expect(startCluster().kubectl(`logs ${words}`)).toEqual({ stdout, stderr, exit: 0 });
  });

  test.each([
    [
      'talker -p',
      'Error from server (BadRequest): previous terminated container "tool" in pod "talker" not found',
    ],
    [
      'blocked -c app',
      'Error from server (BadRequest): container "app" in pod "blocked" is waiting to start: PodInitializing',
    ],
    ['talker --tail=-2', 'error: --tail must be greater than or equal to -1'],
    [
      'talker --since=5',
      `error: invalid argument "5" for "--since" flag: time: missing unit in duration "5"\nSee 'kubectl logs --help' for usage.`,
    ],
  ])('%s fails', (words, error) => {
    expect(startCluster().kubectl(`logs ${words}`)).toEqual({
      ...{ stdout: '', stderr: `${error}\n`, exit: 1 },
    });
  });

  test('a workload names the pod that it chose, and a selector prints ten lines', () => {
    const { kubectl } = startCluster();
    const { stdout, stderr } = kubectl('logs deployment/web');
    expect(stderr).toBe(`Found 2 pods, using pod/${stdout}`);
    expect(kubectl('logs deployment/web --all-pods').stdout).toMatch(
      /^(\[pod\/(web-\S+)\/web\] \2\n){2}$/,
    );
    expect(kubectl('logs -l group=counter').stdout).toMatch(/^(\d+\n){10}$/);
    expect(kubectl('logs talker --tail=1 --timestamps').stdout).toMatch(
      /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}Z bye\n$/,
    );
  });

  test('-f prints each line once, until Ctrl+C closes the stream everywhere', () => {
    const { act, countStreams } = startCluster();
    const lines = act({ do: 'kubectl', command: 'kubectl logs -f counter' }, 20).screen.split('\n');
    expect(lines.length).toBeGreaterThan(30);
    expect(lines.slice(0, -1)).toEqual(lines.slice(0, -1).map((_, i) => String(i)));
    expect(countStreams()).toEqual([1, 1]);
    expect(act({ do: 'interrupt' }).exit).toBe(130);
    expect(countStreams()).toEqual([0, 0]);
  });

  test('-f feeds grep as lines arrive, and ends when its reader does', () => {
    const { act } = startCluster();
    const { screen } = act({ do: 'kubectl', command: 'kubectl logs -f counter | grep 0' }, 25);
    expect(screen).toBe('0\n10\n20\n30\n40\n');
    expect(act({ do: 'kubectl', command: 'kubectl logs -f counter | head -2' }, 5)).toMatchObject({
      screen: '0\n1\n',
      exit: 0,
    });
  });

  test('-f ends with its container', () => {
    const { cluster, act } = startCluster();
    act({ do: 'kubectl', command: 'kubectl logs -f talker' });
    act({ do: 'kubectl', command: 'kubectl delete pod talker' }, 6);
    expect(cluster.commands.at(-2)).toMatchObject({ output: ['good morning', 'bye'], exit: 0 });
  });

  test.each([
    'run loud --image=busybox:1.36 -- yes LINE && sleep 5 && kubectl logs -f loud',
    'exec talker -- yes LINE',
  ])('the console stops endless output: %s', (words) => {
    const { kubectl, cluster, countStreams } = startCluster();
    const line = words.replace('LINE', 'x'.repeat(200));
    const { stdout, stderr, exit } = kubectl(line, 600);
    expect([stderr, exit]).toEqual([expect.stringContaining('the console stops a stream'), 1]);
    expect(stdout.length).toBeLessThan(1_000_000);
    cluster.runFor(1);
    expect(countStreams()).toEqual([0, 0]);
  });
});

describe('a kubelet that cannot answer', () => {
  const url = 'Get "https://10.0.0.11:10250/containerLogs/default/talker/tool"';
  test.each([
    [{ type: 'STOP', signal: 'TERM' }, 'dial tcp 10.0.0.11:10250: connect: connection refused'],
    [{ type: 'STOP', signal: 'KILL' }, 'dial tcp 10.0.0.11:10250: i/o timeout'],
    [{ type: 'PAUSE' }, 'net/http: TLS handshake timeout'],
  ])('%j', (body, error) => {
    const { cluster, kubectl } = startCluster();
    cluster.send('kubelet/node-a', body);
    expect(kubectl('logs talker').stderr).toBe(`Error from server: ${url}: ${error}\n`);
    expect(kubectl('exec talker -- ls /').stderr).toBe(
      `error: Internal error occurred: error sending request: Post "https://10.0.0.11:10250/exec/default/talker/tool?command=ls&command=%2F&error=1&output=1": ${error}\n`,
    );
  });

  test.each(['kubelet/node-a', 'apiserver/apiserver'])('a stream breaks when %s stops', (id) => {
    const { cluster, act, countStreams } = startCluster();
    act({ do: 'kubectl', command: 'kubectl exec talker -- sleep 100' });
    const body = { type: 'STOP', signal: 'TERM' };
    cluster.send(id, body);
    cluster.runFor(1);
    expect(cluster.commands.at(-1)).toMatchObject({ output: ['error: unexpected EOF'], exit: 1 });
    expect(countStreams()).toEqual([0, 0]);
  });
});

describe('kubectl exec', () => {
  test('keeps the two outputs apart, and exits with the code of the command', () => {
    const { kubectl } = startCluster();
    expect(kubectl('exec talker -- printenv COLOR')).toEqual({
      ...{ stdout: 'green\n', stderr: '', exit: 0 },
    });
    expect(kubectl(`exec talker -- sh -c 'echo a; echo b >&2; exit 7'`)).toEqual({
      ...{ stdout: 'a\n', stderr: 'b\ncommand terminated with exit code 7\n', exit: 7 },
    });
  });

  test.each([
    ['talker -- bash', 'exec: "bash": executable file not found in $PATH'],
    [
      'talker -c x -- ls',
      'Error from server (BadRequest): container x is not valid for pod talker',
    ],
    ['blocked -c app -- ls', 'unable to upgrade connection: container not found ("app")'],
    [
      'job/sum -- ls',
      'cannot exec into a container in a completed pod; current phase is Succeeded',
    ],
  ])('%s fails', (words, error) => {
    expect(startCluster().kubectl(`exec ${words}`)).toEqual({
      ...{ stdout: '', stderr: expect.stringContaining(error), exit: 1 },
    });
  });

  test('piped input is written to a file, which rewinding removes', () => {
    const { cluster, kubectl } = startCluster();
    const before = cluster.world;
    runConsoleCommand(cluster, `echo note | kubectl exec -i talker -- sh -c 'cat > /tmp/a'`);
    expect(kubectl('exec talker -- cat /tmp/a').stdout).toBe('note\n');
    cluster.rewindTo(before);
    expect(kubectl('exec talker -- cat /tmp/a').exit).toBe(1);
  });

  test('a role needs pods/exec, and the verb create is enough', () => {
    const { kubectl } = startCluster();
    kubectl('create role reader --verb=get --resource=pods');
    kubectl('create rolebinding reader --role=reader --user=jo');
    expect(kubectl('exec talker --as=jo -- true').stderr).toContain(
      'User "jo" cannot create resource "pods/exec"',
    );
    expect(kubectl('logs talker --as=jo').stderr).toContain('cannot get resource "pods/log"');
    kubectl('create role runner --verb=create --resource=pods/exec');
    kubectl('create rolebinding runner --role=runner --user=jo');
    expect(kubectl('exec talker --as=jo -- echo in').stdout).toBe('in\n');
  });

  test('-it shows each line after its prompt, and Ctrl+C ends only the running command', () => {
    const { act } = startCluster();
    expect(act({ do: 'kubectl', command: 'kubectl exec -it talker -- sh' }).screen).toBe('/ # ');
    act({ do: 'input', text: 'cd /tmp\necho $COLOR\nsleep 100' });
    expect(act({ do: 'interrupt' }).exit).toBeUndefined();
    expect(act({ do: 'input', text: 'exit 0' })).toEqual({
      screen: '/ # cd /tmp\n/tmp # echo $COLOR\ngreen\n/tmp # sleep 100\n^C\n/tmp # exit 0\n',
      exit: 0,
    });
    expect(act({ do: 'input', text: 'ls' }).screen).toMatch(/^Orrery: no command reads this input/);
  });

  test('-i without a terminal reads lines until Ctrl+D', () => {
    const { act } = startCluster();
    act({ do: 'kubectl', command: 'kubectl exec -i talker -- sh' });
    act({ do: 'input', text: 'a=1\necho $a' });
    expect(act({ do: 'input', key: 'Ctrl+D' })).toEqual({ screen: 'a=1\necho $a\n1\n', exit: 0 });
  });
});

describe('kubectl attach and run', () => {
  test('attach shows only new output', () => {
    const { screen } = startCluster().act(
      { do: 'kubectl', command: 'kubectl attach -q counter' },
      3,
    );
    expect(screen).toMatch(/^([1-9]\d\n){2,3}$/);
  });

  test('attach shows the access log of a server', () => {
    const { cluster, act, kubectl } = startCluster();
    kubectl('run site --image=nginx && kubectl wait --for=condition=Ready pod/site');
    act({ do: 'kubectl', command: 'kubectl attach -q site' });
    act({ do: 'kubectl', command: 'kubectl exec site -- curl -s localhost' }, 3);
    expect(cluster.commands.at(-2)?.output).toEqual([
      expect.stringContaining('"GET / HTTP/1.1" 200'),
    ]);
  });

  test('Ctrl+C ends a loop of run -it, and --rm deletes its pod', () => {
    const { act } = startCluster();
    const command = `kubectl run load -it --rm --image=busybox:1.28 --restart=Never -- /bin/sh -c 'while sleep 1; do echo x; done'`;
    act({ do: 'kubectl', command }, 10);
    expect(act({ do: 'interrupt' }, 5)).toEqual({
      screen: expect.stringMatching(
        /x\n\^C\npod "load" deleted .*\npod default\/load terminated \(Error\)\n$/,
      ),
      exit: 130,
    });
  });

  test('run -it --rm opens a shell, and deletes the pod after it', () => {
    const { act, kubectl } = startCluster();
    const command = 'kubectl run box -it --rm --image=busybox:1.36 -- sh';
    expect(act({ do: 'kubectl', command }, 8).screen).toMatch(/try pressing enter\.\n\/ # $/);
    const { screen, exit } = act({ do: 'input', text: 'hostname\nexit' }, 8);
    expect([screen.slice(screen.indexOf('/ # ')), exit]).toEqual([
      `/ # hostname\nbox\n/ # exit\nSession ended, resume using 'kubectl attach box -c box -i -t' command when the pod is running\npod "box" deleted from default namespace\n`,
      0,
    ]);
    expect(kubectl('wait --for=delete pod/box --timeout=50s').exit).toBe(0);
  });

  test('delete --grace-period=0 leaves a pod one second, and only --force removes it at once', () => {
    const { kubectl } = startCluster();
    kubectl('run box --image=busybox:1.36 -- sleep 600');
    kubectl('wait --for=condition=Ready pod/box');
    kubectl(`patch pod box -p '{"metadata":{"finalizers":["example.org/keep"]}}'`);
    const readGrace = (flags: string) =>
      kubectl(
        `delete pod box ${flags} --wait=false >/dev/null; kubectl get pod box -o jsonpath={.metadata.deletionGracePeriodSeconds}`,
      ).stdout;
    expect([readGrace('--grace-period=0'), readGrace('--grace-period=0 --force')]).toEqual([
      '1',
      '0',
    ]);
  });

  test('run prints the output and the exit code of a short command', () => {
    const { stdout, stderr, exit } = startCluster().kubectl(
      `run box -i --rm --restart=Never --image=busybox:1.36 -- sh -c 'echo hi; exit 4'`,
    );
    expect([stdout, exit]).toEqual(['hi\npod "box" deleted from default namespace\n', 4]);
    expect(stderr).toMatch(/pod default\/box terminated \(Error\)\n$/);
  });

  test.each([
    ['--rm', '--rm should only be used for attached containers'],
    ['-t', '-i/--stdin is required for containers with -t/--tty=true'],
  ])('run %s alone is rejected', (flag, error) => {
    expect(startCluster().kubectl(`run box --image=busybox ${flag}`).stderr).toContain(error);
  });
});
