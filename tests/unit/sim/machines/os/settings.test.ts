import { expect, test } from 'vitest';
import { FETCH_WEB, openNodeShell, START_WEB } from './nodeShell';

const editKubelet = (script: string) =>
  `ssh node-a "sed -i '${script}' /var/lib/kubelet/config.yaml; systemctl restart kubelet"; sleep 2`;

// A line on cp-1, and part of what it prints. nodeShell.ts explains `flag` and `$M`.
test.each([
  ['flag kube-scheduler --profiling=false; sleep 5', 'kube-scheduler runs with --profiling, but'],
  [
    'sed -i s/cluster-name=kubernetes/cluster-name=a/ $M/*; sleep 5',
    'runs with --cluster-name, but',
  ],
  [editKubelet('s/Driver: systemd/Driver: cgroupfs/'), 'the kubelet runs with cgroupDriver, but'],
  [
    `${editKubelet('s/10.96.0.10/10.96.0.99/')}; ${START_WEB}; kubectl exec web -- cat /etc/resolv.conf; ${FETCH_WEB}`,
    /nameserver 10.96.0.99.*Could not resolve/s,
  ],
  [`${START_WEB}; ${editKubelet('s/10.96.0.10/10.96.0.99/')}; ${FETCH_WEB}`, 'Welcome to nginx'],
  [
    `${editKubelet('s/enabled: false/enabled: true/;s/Webhook/AlwaysAllow/')}; curl -k https://node-a:10250/pods`,
    'PodList',
  ],
  [
    'flag kube-apiserver --runtime-config=batch/v1=false; sleep 39; kubectl get jobs',
    /could not find the requested resource|resource type "jobs"/,
  ],
  [
    'flag kube-apiserver --runtime-config=batch/v1=false; pkill kube-controller; sleep 70; ks delete deploy coredns; sleep 5; ks get rs',
    'No resources found',
  ],
  [
    'sed -i /kubelet-client/d $M/*; sleep 39; ks logs ds/kube-proxy',
    'provide credentials ( pods/log',
  ],
  [
    'sed -i s/10.244.0.0/10.50.0.0/ $M/*; sleep 30; cat /var/log/pods/*kube-controller*/*/*',
    'as occupied for node',
  ],
])('%s', (line, expected) => {
  expect(openNodeShell().sh(line)).toMatch(expected);
});

test("PodSecurity's defaults apply to a namespace that has no label and is not exempt", () => {
  const { sh } = openNodeShell();
  const configuration = {
    apiVersion: 'pod-security.admission.config.k8s.io/v1',
    kind: 'PodSecurityConfiguration',
    defaults: { enforce: 'baseline' },
    exemptions: { namespaces: ['kube-system'] },
  };
  const file = {
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'AdmissionConfiguration',
    plugins: [{ name: 'PodSecurity', configuration }],
  };
  const path = '/etc/kubernetes/pki/admission.yaml';
  sh(
    `echo '${JSON.stringify(file)}' > ${path}; flag kube-apiserver --admission-control-config-file=${path}; sleep 39`,
  );
  const run = 'run p --image=nginx --privileged';
  expect(sh(`kubectl ${run}`)).toContain('violates PodSecurity "baseline:latest"');
  expect(sh(`ks ${run}`)).toBe('pod/p created\n');
  sh('kubectl label ns default pod-security.kubernetes.io/enforce=privileged');
  expect(sh(`kubectl ${run}`)).toBe('pod/p created\n');
});

test('a load balancer admits its source ranges, and nodes answer its health check', () => {
  const { sh } = openNodeShell();
  const patch = (spec: object) =>
    sh(`kubectl patch svc web -p '${JSON.stringify({ spec })}'; sleep 5`);
  const fetch = 'curl -m 2 $(kubectl get svc web -o jsonpath={.status..ip})';
  sh('exit');
  sh(START_WEB);
  patch({
    type: 'LoadBalancer',
    externalTrafficPolicy: 'Local',
    healthCheckNodePort: 30_999,
    loadBalancerSourceRanges: ['10.0.0.0/8'],
  });
  expect(sh(fetch)).toContain('Welcome to nginx');
  expect(sh('curl -i node-a:30999/healthz')).toContain('200 OK');
  expect(sh('curl -i cp-1:30999/healthz')).toContain('503');
  patch({ loadBalancerSourceRanges: ['198.18.0.1/32'] });
  expect(sh(fetch)).toContain('timed out');
});

test.each([
  ['su - root', '/root'],
  ['su root', '/tmp'],
])('%s opens a shell in %s, until exit', (line, folder) => {
  const { sh } = openNodeShell();
  sh(`cd /tmp; ${line}`);
  expect(sh('pwd; hostname')).toBe(`${folder}\ncp-1\n`);
  sh('exit');
  expect(sh('pwd')).toBe('/tmp\n');
});
