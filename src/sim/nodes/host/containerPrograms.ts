/** What a container's program shows to the outside, and how injected faults change that. */

import { SECOND } from '../../base/kernel/time';
import type { Micros } from '../../base/kernel/types';
import type { Container } from '../../kube/api/types';
import type { ImageSpec } from '../../kube/config/kubeletSpec';
import { getImageBaseName } from './imageRegistry';
import { findImageRecord } from './images/catalog';
import type { ContainerProgram, PodFault } from './kubeletTypes';

/** Assumed time that a server takes to exit after SIGTERM. */
export const SHUTDOWN_MICROS: Micros = SECOND;

/** Returns the behavior of a container in which nothing listens or handles a signal yet. */
export function createProgram(container: Container, imageSpec: ImageSpec | null): ContainerProgram {
  const idle = imageSpec?.uses ?? { milliCpu: 0, bytes: getStressBytes(container), grows: 0 };
  const { perRequest } = findImageRecord(container.image ?? '') ?? {};
  return {
    ends: null,
    respondsAfter: null,
    ...(imageSpec?.hangs !== undefined && { hangs: imageSpec.hangs }),
    sigtermExitDelay: null,
    ports: inferPorts(container),
    uses: perRequest ? { perRequest, ...idle } : idle,
    asks: imageSpec?.asks ?? null,
  };
}

/** Courses show OOMKilled with stress(1), each of whose `--vm` workers takes `--vm-bytes`. */
function getStressBytes({ image = '', command = [], args = [] }: Container): number {
  const line = [...command, ...args].join(' ');
  if (!/(^|[ /])stress(:|$| )/.test(command.length > 0 ? line : image)) return 0;
  const [, workers = 0] = /(?:--vm|-m)[ =](\d+)/.exec(line) ?? [];
  const [, size = 256, unit = 'm'] = /--vm-bytes[ =](\d+)([kmg]?)/i.exec(line) ?? [];
  const power = unit === '' ? 0 : 1 + 'kmg'.indexOf(unit.toLowerCase());
  return Number(workers) * Number(size) * 1024 ** power;
}

/** Severity of injected faults. A scenario's `images` table can set other values. */
const SLOW_START_MICROS: Micros = 30 * SECOND;
const LEAK_BYTES_PER_SECOND = 100 * 2 ** 20;
const DISK_FILL_BYTES_PER_SECOND = 2 ** 30;

/** Returns a program's behavior when a fault is injected `age` after its start. */
export function withFault(
  program: ContainerProgram,
  fault: PodFault,
  age: Micros,
): ContainerProgram {
  const { respondsAfter, uses } = program;
  // Usage is computed from the start time, so growth that begins later needs a negative offset.
  const addGrowth = (rate: number, { bytes, grows } = { bytes: 0, grows: 0 }) => ({
    bytes: bytes - (rate * age) / SECOND,
    grows: grows + rate,
  });
  switch (fault) {
    case 'startSlowly':
      return {
        ...program,
        respondsAfter: respondsAfter === null ? null : respondsAfter + SLOW_START_MICROS,
      };
    case 'crash':
      return { ...program, ends: { after: age, exitCode: 1 } };
    case 'hang':
      return { ...program, hangs: age + 1, ends: null, sigtermExitDelay: null };
    case 'leak':
      return { ...program, uses: { ...uses, ...addGrowth(LEAK_BYTES_PER_SECOND, uses) } };
    case 'fillDisk':
      return {
        ...program,
        uses: { ...uses, disk: addGrowth(DISK_FILL_BYTES_PER_SECOND, uses.disk) },
      };
    case 'recover':
      return program;
  }
}

export function isHung({ hangs, lacksApiAnswer }: ContainerProgram, age: Micros): boolean {
  return lacksApiAnswer === true || (hangs !== undefined && age >= hangs);
}

/**
 * Returns the ports of a program that is unknown. An image with the name of a known one, such as
 * `bitnami/nginx`, is assumed to listen on that one's port too.
 */
export function inferPorts(container: Container): number[] {
  const { image = '', args = [], ports = [] } = container;
  const declared = ports.map(({ containerPort }) => containerPort);
  // Controllers and agents, which are started with arguments, often have an undeclared health port.
  const probed = [container.startupProbe, container.livenessProbe, container.readinessProbe]
    .map((probe) => probe?.httpGet?.port)
    .filter((port) => typeof port === 'number');
  const { programs = {}, command = [] } = findImageRecord(getImageBaseName(image)) ?? {};
  const usualPort = programs[command[0] ?? '']?.port;
  if (usualPort !== undefined) return [usualPort, ...declared];
  return declared.length > 0 && args.length > 0 ? [...declared, ...probed] : declared;
}
