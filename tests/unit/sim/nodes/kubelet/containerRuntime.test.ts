import { describe, expect, test } from 'vitest';
import { DEFAULT_NAMESPACE, PodCluster, script } from './podCluster';

const run = (container: object, seconds = 5, spec: object = {}) =>
  new PodCluster().start({ containers: [container], ...spec }, seconds);
const exec = (...command: string[]) => ({ exec: { command } });
const countOwnEvents = ({ events }: PodCluster) =>
  events.filter(({ body }) => body.type === 'PROCESSES').length;

describe('scripts', () => {
  test.each([
    ['sleep 1; exit 4', 4],
    ['echo hello && sleep 2 && false', 1],
    ['set -e; ls /nope; true', 1],
    ['for i in $(seq 40); do sleep 0.05; done; exit $((1+1))', 2],
    ['curl example', 127],
  ])('%s exits with %i', (text, exitCode) => {
    expect(run(script(text), 7, { restartPolicy: 'Never' }).exit()?.exitCode).toBe(exitCode);
  });

  test('an init container with an if ends, and one that waits for a Service ends once it exists', () => {
    const cluster = run({ name: 'app', image: 'nginx' }, 12, {
      initContainers: [
        {
          name: 'a',
          image: 'debian:12',
          command: ['bash', '-ec'],
          args: ['if [ -d /etc ]; then\n echo there\nfi\n'],
        },
        script('until nslookup orders; do sleep 2; done', 'busybox:1.28', 'b'),
      ],
    });
    expect([cluster.log('a'), cluster.pod.status.phase]).toEqual(['there\n', 'Pending']);
    cluster.add('Service', 'orders', { spec: { ports: [{ port: 80 }] } }).runFor(8);
    expect(cluster.status()?.ready).toBe(true);
  });

  test('a loop prints on time with few events, also while the kubelet is down, and rewinds', () => {
    const cluster = run(script('i=0; while true; do echo $i; i=$((i+1)); sleep 1; done'), 22);
    const [world, log] = [cluster.world, cluster.log()];
    expect(log).toMatch(/^0\n1\n.*\n20\n$/s);
    expect(countOwnEvents(cluster)).toBe(1);
    cluster.runAction({ do: 'crash', target: 'node-a', signal: 'TERM' });
    cluster.runFor(20);
    expect(cluster.log()).toMatch(/\n40\n$/);
    cluster.rewindTo(world);
    expect(cluster.log()).toBe(log);
  });

  test.each(['yes', 'while :; do echo x; done', 'while :; do date; sleep 0.0001; done'])(
    '%s is bounded',
    (text) => {
      const cluster = run(script(text), 20);
      expect(cluster.status()?.ready).toBe(true);
      expect(cluster.log().split('\n').length).toBeLessThanOrEqual(1_001);
      expect(countOwnEvents(cluster)).toBeLessThan(100);
    },
  );

  test('a restart keeps an emptyDir and the previous log, but no other file', () => {
    const volumeMounts = [{ name: 'v', mountPath: '/v' }];
    const text =
      'echo x >> /v/a; echo y >> /tmp/a; cat /v/a /tmp/a; echo why > /dev/termination-log; sleep 2; exit 1';
    const cluster = run({ ...script(text), volumeMounts }, 6, {
      volumes: [{ name: 'v', emptyDir: {} }],
    });
    expect([cluster.log('app', -2), cluster.log()]).toEqual(['x\ny\n', 'x\nx\ny\n']);
    expect(cluster.exit()).toMatchObject({ message: 'why\n' });
  });

  test('a sidecar follows a file that another container writes', () => {
    const volumeMounts = [{ name: 'v', mountPath: '/v' }];
    const containers = [
      script('while :; do echo a >> /v/log; sleep 2; done', 'busybox', 'writer'),
      script('tail -n+1 -F /v/log'),
    ];
    const cluster = new PodCluster().start(
      {
        containers: containers.map((item) => ({ ...item, volumeMounts })),
        volumes: [{ name: 'v' }],
      },
      9,
    );
    expect(cluster.log()).toBe('a\na\na\na\n');
  });
});

describe('stopping', () => {
  test.each([
    [script('sleep 999'), 8],
    [script('trap "exit 0" TERM; while :; do sleep 0.1; done'), 0],
    [script('trap "sleep 3; exit 0" TERM; sleep 999 & wait'), 3],
    [script('echo; exec nginx -g "daemon off;"', 'nginx'), 1],
    [
      {
        name: 'app',
        image: 'nginx',
        lifecycle: { preStop: exec('sh', '-c', 'for i in 1 2; do sleep 2; done') },
      },
      5,
    ],
    [{ name: 'app', image: 'nginx', lifecycle: { preStop: exec('sleep', '99') } }, 9],
    [
      {
        name: 'app',
        image: 'nginx',
        lifecycle: { preStop: exec('sh', '-c', 'nginx -s quit; sleep 0.5') },
      },
      1,
    ],
    [
      {
        ...script('until [ -f /tmp/q ]; do sleep 0.1; done'),
        lifecycle: { preStop: exec('touch', '/tmp/q') },
      },
      0,
    ],
  ])('%j takes %i s', (container, seconds) => {
    const cluster = run(container, 4, { terminationGracePeriodSeconds: 8 });
    expect(cluster.remove()).toBe(seconds);
    expect(cluster.messages('FailedPreStopHook')).toEqual([]);
  });

  test('a failing preStop hook is reported', () => {
    const cluster = run({ name: 'app', image: 'nginx', lifecycle: { preStop: exec('false') } });
    expect([cluster.remove(), cluster.messages('FailedPreStopHook')]).toEqual([
      1,
      ['PreStopHook failed'],
    ]);
  });
});

describe('postStart', () => {
  const withHook = (postStart: object, seconds: number) =>
    run({ name: 'app', image: 'nginx', lifecycle: { postStart } }, seconds);

  test('delays the container, and its files are served', () => {
    const cluster = withHook(
      exec('sh', '-c', 'sleep 5; echo hook > /usr/share/nginx/html/index.html'),
      5,
    );
    expect(cluster.status()?.state.waiting?.reason).toBe('ContainerCreating');
    cluster.runFor(4);
    expect([cluster.status(), cluster.get(80)]).toMatchObject([
      { ready: true },
      { body: 'hook\n' },
    ]);
  });

  test.each([exec('sh', '-c', 'exit 1'), exec('nosuchtool'), { httpGet: { port: 81 } }])(
    '%j kills the container',
    (hook) => {
      const cluster = withHook(hook, 8);
      expect(cluster.status()?.state.waiting?.reason).toBe('PostStartHookError');
      cluster.runUntilTrue(
        () => cluster.status()?.state.waiting?.reason === 'CrashLoopBackOff',
        30,
      );
      expect(cluster.messages('FailedPostStartHook')[0]).toBe('PostStartHook failed');
      expect(cluster.messages('Killing')[0]).toBe('FailedPostStartHook');
      expect(cluster.status()).toMatchObject({ ready: false, restartCount: 1 });
    },
  );

  test('a hook that never ends does not block deletion', () => {
    expect(withHook(exec('sleep', '9999'), 4).remove()).toBe(1);
  });
});

describe('exec probes', () => {
  const probe = (image: string, ...command: string[]) =>
    run({
      name: 'app',
      image,
      env: [{ name: 'POSTGRES_PASSWORD', value: 'x' }],
      readinessProbe: exec(...command),
    });

  test.each([
    ['nginx', 'ls', '/'],
    ['nginx', 'cat', '/etc/hosts', '/usr/share/nginx/html/index.html'],
    ['nginx', 'ls', '/etc/nginx'],
    ['nginx', 'curl', '-f', 'http://localhost/'],
    ['nginx', 'service', 'nginx', 'status'],
    ['redis', 'redis-cli', 'ping'],
    ['redis', 'sh', '-c', 'redis-cli PING | grep PONG'],
    ['postgres', 'pg_isready', '-U', 'postgres'],
    ['acme/shop', 'cat', '/app/ready'],
    ['acme/shop', 'test', '-f', '/app/ready'],
    ['acme/shop', '/bin/grpc_health_probe'],
  ])('%s passes %s %s', (image, ...command) => {
    const cluster = probe(image, ...command);
    expect([cluster.messages('Unhealthy'), cluster.status()?.ready]).toEqual([[], true]);
  });

  test.each([
    ["failed: ls: cannot access '/var/go': No such file or directory", 'nginx', ['ls', '/var/go']],
    ['failed: command timed out: "sleep 5" timed out after 1s', 'nginx', ['sleep', '5']],
    ['exec: "nosuchtool": executable file not found in $PATH', 'nginx', ['nosuchtool']],
    ['No such file or directory', 'acme/shop', ['cat', '/tmp/ready']],
  ])('%s', (message, image, command) => {
    const cluster = probe(image, ...command);
    expect(cluster.messages('Unhealthy')[0]).toContain(message);
    expect(cluster.status()?.ready).toBe(false);
  });

  test('a liveness probe fails once the script has removed its file', () => {
    const livenessProbe = { ...exec('cat', '/tmp/up'), periodSeconds: 2 };
    const cluster = run(
      { ...script('touch /tmp/up; sleep 10; rm /tmp/up; sleep 600'), livenessProbe },
      11,
      { terminationGracePeriodSeconds: 2 },
    );
    expect(cluster.messages('Unhealthy')).toEqual([]);
    cluster.runFor(10);
    expect(cluster.messages('Unhealthy')[0]).toBe(
      "Liveness probe failed: cat: can't open '/tmp/up': No such file or directory\n",
    );
    expect([cluster.status()?.restartCount, cluster.exit()?.exitCode]).toEqual([1, 137]);
  });
});

describe('environment and files', () => {
  const withConfig = () =>
    new PodCluster()
      .add('ConfigMap', 'c', { data: { color: 'red', size: 'big' } })
      .add('Secret', 's', { stringData: { key: 'grün' } });

  test('variables come from every source, and $(NAME) is expanded', () => {
    const cluster = withConfig()
      .add('Service', 'my-db', { spec: { clusterIP: '10.96.0.77', ports: [{ port: 5432 }] } })
      .start(`
      containers:
      - name: app
        image: busybox
        command: [sh, -c, 'echo "$(B)" ''$$(B) $(NONE)''; printenv C_color S IP CPU HOSTNAME MY_DB_PORT KUBERNETES_SERVICE_HOST; sleep 99']
        resources: {limits: {cpu: 250m}}
        envFrom: [{prefix: C_, configMapRef: {name: c}}]
        env:
        - {name: A, valueFrom: {configMapKeyRef: {name: c, key: size}}}
        - {name: B, value: $(A)-$(MY_DB_SERVICE_HOST)}
        - {name: S, valueFrom: {secretKeyRef: {name: s, key: key}}}
        - {name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: 1m}}}`);
    expect(cluster.log()).toBe(
      'big-10.96.0.77 $(B) $(NONE)\nred\ngrün\n10.244.1.2\n250\np\ntcp://10.96.0.77:5432\n10.96.0.1\n',
    );
  });

  test('volumes show items, projections and the files of the kubelet', () => {
    const cluster = withConfig().start(
      `
      volumes:
      - name: v
        projected:
          sources:
          - configMap: {name: c, items: [{key: color, path: a/b}]}
          - secret: {name: s}
          - downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}
      containers:
      - name: app
        image: busybox
        volumeMounts: [{name: v, mountPath: /v/}]
        args: [sh, -c, 'cd /v; ls; cat a/b key labels /var/run/secrets/kubernetes.io/serviceaccount/namespace; echo; tail -1 /etc/hosts; grep nameserver /etc/resolv.conf; touch x; sleep 99']`,
      5,
      { labels: { app: 'x' } },
    );
    expect(cluster.log()).toBe(
      'a\nkey\nlabels\nredgrünapp="x"default\n10.244.1.2\tp\nnameserver 10.96.0.10\ntouch: x: Read-only file system\n',
    );
  });

  test('a new file in a volume belongs to fsGroup', () => {
    const container = {
      ...script('touch /v/a; ls -l /v/a; sleep 99'),
      volumeMounts: [{ name: 'v', mountPath: '/v' }],
    };
    const securityContext = { runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000 };
    expect(run(container, 5, { securityContext, volumes: [{ name: 'v' }] }).log()).toMatch(
      / 1000 +2000 /,
    );
  });

  test('an update reaches a volume within a minute, but no subPath or variable', () => {
    const cluster = withConfig().start(`
      volumes: [{name: v, configMap: {name: c}}]
      containers:
      - name: app
        image: busybox
        envFrom: [{configMapRef: {name: c}}]
        volumeMounts: [{name: v, mountPath: /v}, {name: v, mountPath: /etc/color, subPath: color}]
        args: [sh, -c, 'while :; do echo $(cat /v/color) $(cat /etc/color) $color; sleep 30; done']`);
    const body = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'c' },
      data: { color: 'blue' },
    };
    cluster.request('PUT', `${DEFAULT_NAMESPACE}/configmaps/c`, body);
    cluster.runFor(60);
    expect(cluster.log()).toBe('red red red\nred red red\nblue red red\n');
  });

  test.each([
    [
      'a claim follows its pod to another node',
      { persistentVolumeClaim: { claimName: 'data' } },
      'x\nx\n',
    ],
    ['a hostPath stays on its node', { hostPath: { path: '/data' } }, 'x\n'],
  ])('%s', (_, volume, onOtherNode) => {
    const cluster = new PodCluster({
      nodes: [
        { name: 'node-a', zone: 'a' },
        { name: 'node-b', zone: 'a' },
      ],
      cloud: {},
      storage: { driver: 'csi', volumeBindingMode: 'Immediate' },
    });
    cluster.add('PersistentVolumeClaim', 'data', {
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    });
    cluster.runFor(5);
    const logs = ['node-a', 'node-b', 'node-a'].map((nodeName) => {
      const container = {
        ...script('echo x >> /d/f; cat /d/f; sleep 999'),
        volumeMounts: [{ name: 'v', mountPath: '/d' }],
      };
      cluster.start(
        {
          nodeName,
          terminationGracePeriodSeconds: 1,
          containers: [container],
          volumes: [{ name: 'v', ...volume }],
        },
        0,
      );
      cluster.runUntilTrue(() => cluster.status()?.ready === true);
      const log = cluster.log();
      cluster.remove();
      return log;
    });
    expect(logs).toEqual(['x\n', onOtherNode, `${onOtherNode}x\n`]);
  });
});
