/** Which kernel parameters (sysctls) a pod may set (pkg/kubelet/sysctl). */

/** The sysctls that cannot affect other pods, with the minor release since which they count as safe. */
const SAFE_SYSCTLS = [
  [0, /^kernel\.shm_rmid_forced$/],
  [
    0,
    /^net\.ipv4\.(ip_local_port_range|tcp_syncookies|ping_group_range|ip_unprivileged_port_start)$/,
  ],
  [27, /^net\.ipv4\.ip_local_reserved_ports$/],
  [29, /^net\.ipv4\.tcp_(keepalive_(time|intvl|probes)|fin_timeout)$/],
  [32, /^net\.ipv4\.tcp_[rw]mem$/],
  [37, /^net\.ipv4\.tcp_(slow_start_after_idle|notsent_lowat)$/],
] as const;

/** The sysctls of which each pod has its own copy. All others apply to the whole machine. */
const NAMESPACED_SYSCTLS =
  /^(net\.|fs\.mqueue\.|kernel\.(sem|shm(all|max|mni|_rmid_forced)?|msg(max|mnb|mni)?)\*?$)/;

/** Common unsafe sysctls that a pod's own namespaces are known to have. The kernel has many more. */
const KNOWN_UNSAFE_SYSCTLS = [
  /^kernel\.(sem|shm(all|max|mni)|msg(max|mnb|mni))$/,
  /^fs\.mqueue\.(msg|msgsize|queues)_max$/,
  /^net\.core\.somaxconn$/,
  /^net\.ipv4\.(ip_forward|tcp_tw_reuse|tcp_max_syn_backlog)$/,
];

/** Whether a kubelet can be told to allow this sysctl, although a pod's kernel may not have it. */
export function isUnknownSysctl(name: string): boolean {
  const isKnown =
    isSafeSysctl(name, Infinity) || KNOWN_UNSAFE_SYSCTLS.some((known) => known.test(name));
  return !isKnown && /^(net\.|fs\.mqueue\.|kernel\.(sem|shm|msg))/.test(name);
}

export function isSafeSysctl(name: string, minor: number): boolean {
  return SAFE_SYSCTLS.some(([since, safe]) => since <= minor && safe.test(name));
}

/** In a name whose first separator is a slash, dots and slashes have swapped meanings. */
export function toDottedSysctl(name: string): string {
  if (!/^[^.]*\//.test(name)) return name;
  return name.replace(/[./]/g, (separator) => (separator === '/' ? '.' : '/'));
}

/** A pattern is a whole name, or a prefix followed by `*`. */
export function matchesSysctl(name: string, pattern: string): boolean {
  return pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern;
}

/** Returns why a kubelet cannot start with these `allowedUnsafeSysctls`, or null. */
export function checkSysctlPatterns(patterns: readonly string[]): string | null {
  const invalid = patterns.find((pattern) => !NAMESPACED_SYSCTLS.test(pattern));
  return invalid === undefined ? null : `the sysctls "${invalid}" are not known to be namespaced`;
}
