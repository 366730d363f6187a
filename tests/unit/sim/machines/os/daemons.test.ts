import { describe, expect, test } from 'vitest';
import { buildMachineView } from '../../../../../src/sim/machines/os/machineView';
import { readKubelet } from '../../../../../src/sim/nodes/host/access';
import type { KubeCluster } from '../../../../support/kubeCluster';
import { openEmptyMachines, openNodeShell, START_WEB } from './nodeShell';

/** Each component's name, state, what has started it, and its port. */
function listComponents({ world }: KubeCluster, node = 'controlplane'): string[] {
  const kubelet = readKubelet(world.entities, node);
  return (kubelet ? buildMachineView(kubelet).components : []).map(
    ({ component, state, startedBy, port }) => `${component} ${state} ${startedBy} ${port}`,
  );
}

const writeUnit = (settings: string) =>
  `printf '[Service]\\n${settings}\\n[Install]\\nWantedBy=multi-user.target\\n' > /etc/systemd/system/db.service`;

describe('a shell', () => {
  test('runs a program in the foreground until Ctrl+C, which first ends other commands', () => {
    const { cluster, run, sh, getState } = openEmptyMachines();
    const interrupt = () => {
      cluster.runAction({ do: 'interrupt' });
      cluster.runFor(1);
    };
    expect(run('etcd', 3)).toMatchObject({
      exit: undefined,
      stderr: expect.stringContaining('ready to serve'),
    });
    run('sleep 100', 1);
    interrupt();
    expect(getState().commands.map(({ exit }) => exit)).toEqual([undefined, 130]);
    interrupt();
    expect(sh('pgrep etcd; ss -tln')).not.toContain('2379');
    expect(listComponents(cluster)[0]).toBe('etcd stopped shell null');
  });

  test.each([
    ['etcd &', ''],
    ['sudo etcd > e.log 2>&1 &', 'e.log'],
    ['nohup etcd &', 'nohup.out'],
    ['cd /tmp && etcd &> /root/e.log &', 'e.log'],
    ["bash -c 'etcd 2> e.log &'", 'e.log'],
    ['(etcd &)', ''],
  ])('%s outlives its line', (line, file) => {
    const { cluster, run, sh } = openEmptyMachines();
    const { exit, stderr } = run(line);
    expect(exit).toBe(0);
    expect(file ? sh(`cat ${file}`) : stderr).toContain('ready to serve');
    expect(listComponents(cluster).slice(0, 2)).toEqual([
      'etcd running shell 2379',
      'kube-apiserver never  null',
    ]);
  });

  test.each([
    ['kill %1', 'Terminated'],
    ['kill -9 $!', 'Killed'],
    ['kill $(jobs -p)', 'Terminated'],
    ['pkill -KILL -f "^etc."', 'Killed'],
    ['killall -s INT etcd', 'Interrupt'],
  ])('%s ends the job, and its data stays in its folder', (line, state) => {
    const { sh } = openEmptyMachines();
    sh('etcd 2> /dev/null &');
    expect(sh('etcdctl put a b; jobs')).toMatch(/\[1]\+ +Running +etcd 2> \/dev\/null &\n$/);
    expect(sh(line)).toMatch(new RegExp(`^\\[1]\\+ +${state} +etcd`));
    expect(sh('jobs; kill %1')).toBe('-bash: kill: %1: no such job\n');
    const read = (flags: string) =>
      sh(`etcd ${flags} 2> /dev/null & sleep 3; etcdctl get a; kill $!`);
    expect(read('--data-dir other')).not.toContain('a\nb\n');
    expect(read('')).toContain('a\nb\n');
  });

  test('lists and kills the jobs of earlier lines, also pipelines', () => {
    const { run, sh } = openEmptyMachines();
    run('etcd 2>&1 | tee e.log &', 3);
    run('sleep 100 &', 1);
    expect(sh('jobs').match(/Running/g)).toHaveLength(2);
    sh('pkill sleep; kill %1');
    expect(sh('jobs; pgrep -l "etcd|sleep"; grep -c "ready to serve" e.log')).toBe('1\n');
  });

  test('says what it cannot run, and that lost data is noticed late', () => {
    const { run, sh } = openEmptyMachines();
    sh('etcd &');
    const urls =
      '--listen-client-urls=http://127.0.0.1:1 --advertise-client-urls=http://127.0.0.1:1';
    expect(run(`etcd ${urls} --listen-peer-urls=http://127.0.0.1:2 2> /dev/null; echo on`)).toEqual(
      {
        stdout: '',
        stderr: 'Orrery: another etcd on this machine is not simulated\n',
        exit: 125,
      },
    );
    expect(sh('etcdctl member list')).toContain(
      'default, http://localhost:2380, http://localhost:2379',
    );
    expect(sh('rm -r default.etcd; sleep 1')).toContain('a real one exits');
  });

  test('a kubelet without a kubeconfig runs static pods', () => {
    const { sh } = openEmptyMachines();
    sh('mkdir pods; kubelet --pod-manifest-path=pods 2> k.log &');
    const pod =
      '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {hostNetwork: true, containers: [{name: web, image: nginx}]}}';
    expect(sh(`echo '${pod}' > pods/web.yaml; sleep 20; curl -s localhost`)).toContain('nginx');
    expect(sh('cat k.log')).toContain('Standalone mode');
    expect(sh('grep ^E k.log')).toBe('');
  });
});

describe("a unit of the user's", () => {
  test('is restarted as it says, and starts at boot once it is enabled', () => {
    const { cluster, sh } = openEmptyMachines();
    sh(
      writeUnit(
        'Environment=ETCD_DATA_DIR=/srv/db\\nExecStart=/usr/local/bin/etcd\\nRestart=on-failure',
      ),
    );
    sh('systemctl enable --now db; sleep 3; etcdctl put a b');
    expect(listComponents(cluster)[0]).toBe('etcd running systemd 2379');
    expect(sh('pkill -9 etcd; sleep 1; systemctl is-active db; ls /srv/db')).toBe(
      'active\nmember\n',
    );
    expect(sh('pkill etcd; sleep 1; systemctl is-active db')).toBe('inactive\n');
    sh('reboot');
    cluster.runFor(25);
    expect(sh('ssh controlplane etcdctl get a')).toContain('a\nb\n');
  });

  test.each([
    ['ExecStart=/usr/bin/etcd --bogus\\nRestart=always', 'Start request repeated too quickly'],
    ['ExecStart=/opt/etcd', 'status=203/EXEC'],
    ['ExecStart=/usr/bin/etcd\\nWorkingDirectory=/nowhere', 'status=200/CHDIR'],
    ['ExecStart=/bin/sleep 5\\nRestart=always', 'is not simulated'],
  ])('%s fails for good', (settings, line) => {
    const { sh } = openEmptyMachines();
    sh(`${writeUnit(settings)}; systemctl start db; systemctl stop kubelet; sleep 15`);
    expect(sh('systemctl is-active db; journalctl -u db')).toMatch(
      new RegExp(`^failed\n[^]*${line}`),
    );
  });

  test('that was killed has failed by a signal', () => {
    const { sh } = openEmptyMachines();
    sh(`${writeUnit('ExecStart=/usr/bin/etcd')}; systemctl start db; sleep 3; pkill -9 etcd`);
    expect(sh('sleep 1; systemctl status db')).toMatch(
      /^× db.service.*Active: failed \(Result: signal\) since/s,
    );
  });
});

describe('on a kubeadm cluster', () => {
  const RUN_POD = 'kubectl run web --image=nginx; sleep 25; kubectl get pods';

  test('a static pod and a process of the shell compete for one port', () => {
    const { cluster, sh } = openNodeShell();
    const start = 'kube-scheduler --kubeconfig /etc/kubernetes/scheduler.conf';
    expect(sh(start)).toContain('address already in use');
    sh(`mv $M/kube-scheduler.yaml /tmp; sleep 5; ${start} &`);
    expect(sh(RUN_POD)).toContain('Running');
    expect(sh('mv /tmp/kube-scheduler.yaml $M; sleep 9; ks logs kube-scheduler-cp-1')).toContain(
      'address already in use',
    );
    sh('kill %1; sleep 45');
    expect(listComponents(cluster, 'cp-1')).toContain('kube-scheduler running staticPod 10259');
  });

  test('a second scheduler in a static pod needs a port of its own', () => {
    const { sh } = openNodeShell();
    const copy = (script: string) =>
      sh(
        `sed 's/name: kube-scheduler$/name: mine/; ${script}' $M/kube-scheduler.yaml > $M/mine.yaml; sleep 30; ks get pod mine-cp-1`,
      );
    expect(copy('')).toContain('0/1');
    expect(copy('s/10259/10282/; s/--leader-elect=true/--secure-port=10282/')).toMatch(
      /1\/1 +Running/,
    );
  });

  test('kube-proxy from the shell writes the rules that its DaemonSet no longer does', () => {
    const { sh } = openNodeShell();
    sh(`ks delete ds kube-proxy; sleep 5; ${START_WEB}`);
    const fetch = 'curl -sS -m 2 $(kubectl get service web -o jsonpath={.spec.clusterIP})';
    expect(sh(fetch)).toContain('timed out');
    sh('kube-proxy --kubeconfig .kube/config &');
    expect(sh(fetch)).toContain('Welcome to nginx');
  });

  test("a component's pod answers --help", () => {
    const { sh } = openNodeShell();
    expect(
      sh('ks exec kube-apiserver-cp-1 -- kube-apiserver -h | grep enable-admission'),
    ).toContain('LimitRanger');
  });

  test('kube-controller-manager --help lists the 50 controllers that 1.34.3 lists', () => {
    const { sh } = openNodeShell();
    const lines = sh(
      'ks exec kube-controller-manager-cp-1 -- kube-controller-manager --help | grep "controllers: "',
    )
      .trim()
      .split('\n')
      .map((line) => line.split(': ')[1]?.split(', '));
    expect(lines[0]).toHaveLength(50);
    expect(lines[0]).toEqual(
      expect.arrayContaining(['deployment-controller', 'node-lifecycle-controller']),
    );
    expect(lines[1]).toEqual([
      'bootstrap-signer-controller',
      'selinux-warning-controller',
      'token-cleaner-controller',
    ]);
  });

  test('systemd restarts a kubelet that is killed, and one from the shell can take its place', () => {
    const { sh } = openNodeShell();
    expect(
      sh('pkill kubelet; systemctl is-active kubelet; sleep 11; systemctl is-active kubelet'),
    ).toBe('activating\nactive\n');
    sh(
      'systemctl stop kubelet; kubelet --kubeconfig /etc/kubernetes/kubelet.conf --config /var/lib/kubelet/config.yaml &',
    );
    expect(sh('systemctl start kubelet; journalctl -u kubelet -n 3')).toContain(
      'address already in use',
    );
    expect(sh('sleep 60; kubectl get node cp-1')).toContain(' Ready');
  });
});

describe('etcd', () => {
  test('reads --config-file instead of its flags', () => {
    const { sh } = openEmptyMachines();
    const url = 'http://127.0.0.1:4001';
    sh(`printf 'name: a\\nlisten-client-urls: ${url}\\nadvertise-client-urls: ${url}\\n' > c.yaml`);
    sh('etcd --config-file c.yaml --name=b &');
    expect(sh(`ls -d *.etcd; etcdctl --endpoints=${url} member list`)).toMatch(
      /^a\.etcd\n\w+, started, a, \S+, http:\S+:4001, false\n$/,
    );
  });

  test('3.6 accepts a client on its peer port, but does not serve it', () => {
    const { sh } = openEmptyMachines();
    sh('etcd &');
    expect(sh('etcdctl --endpoints=127.0.0.1:2380 get a')).toContain('reading server preface');
    expect(sh('etcdctl --endpoints=127.0.0.1:2390 get a')).toContain('connection refused');
  });

  test('campaigns while the other founder is missing', () => {
    const members = 'default=http://localhost:2380,b=http://10.0.0.21:2380';
    const line = `etcd --initial-cluster=${members} > log 2>&1 & sleep 4; cat log`;
    expect(openEmptyMachines().sh(line)).toContain('8e9e05c52164694d is starting a new election');
  });
});

describe('a restart', () => {
  const start = (flags = '') =>
    `kube-apiserver --etcd-servers=http://127.0.0.1:2379 --service-account-key-file=sa.key --service-account-signing-key-file=sa.key --service-account-issuer=https://kubernetes.default.svc --token-auth-file=t.csv ${flags} 2> a.log &`;
  function boot() {
    const session = openEmptyMachines();
    session.sh(`openssl genrsa -out sa.key; echo t,admin,1 > t.csv; etcd 2> e.log & ${start()}`);
    session.sh(
      'kubectl config set-cluster c --server=https://localhost:6443 --insecure-skip-tls-verify; kubectl config set-credentials u --token=t; kubectl config set-context c --cluster=c --user=u; kubectl config use-context c',
    );
    return session.sh;
  }

  test('of the API server with another key: only pods that start later have a valid token', () => {
    const sh = boot();
    sh(`mkdir -p /etc/cni/net.d; echo '{"type":"bridge"}' > /etc/cni/net.d/a.conf`);
    for (const program of ['kubelet', 'kube-controller-manager'])
      sh(`${program} --kubeconfig .kube/config 2> /dev/null &`);
    const run = (name: string) =>
      sh(
        `kubectl run ${name} --image=nginx --overrides='{"spec":{"nodeName":"controlplane"}}'; kubectl wait pod ${name} --for=condition=Ready`,
      );
    const logIn = (name: string) =>
      sh(
        `kubectl --token $(kubectl exec ${name} -- cat /var/run/secrets/kubernetes.io/serviceaccount/token) auth whoami`,
      );
    run('old');
    expect(logIn('old')).toContain('system:serviceaccount');
    sh(`pkill kube-apiserver; openssl genrsa -out sa.key; ${start()}`);
    run('new');
    expect(logIn('old')).toContain('Unauthorized');
    expect(logIn('new')).toContain('system:serviceaccount');
  });

  test('of the API server with another Service range: the terminal says what is not simulated', () => {
    const sh = boot();
    expect(sh(`pkill kube-apiserver; ${start()}`)).not.toContain('Orrery');
    expect(
      sh(`pkill kube-apiserver; ${start('--service-cluster-ip-range=10.96.0.0/16')}`),
    ).toContain('differs from the stored ServiceCIDR');
  });

  test.each(['kube-scheduler', 'kube-controller-manager'])(
    'of a unit with %s: the new process stays, and leads',
    (program) => {
      const sh = boot();
      sh(writeUnit(`ExecStart=/usr/bin/${program} --kubeconfig /root/.kube/config`));
      sh('systemctl start db; sleep 2; systemctl restart db; sleep 25');
      expect(sh('systemctl is-active db')).toBe('active\n');
      expect(sh('journalctl -u db').split('Stopped db')[1]).toContain('successfully acquired');
    },
  );
});

test('a worker of a ready-made cluster says that it cannot run etcd', () => {
  expect(openNodeShell().sh('ssh node-a etcd')).toContain('etcd on a worker is not simulated');
});
