import type { Microseconds } from '../../engine/kernel/time.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { timeoutOf } from '../dht/requests.ts'
import type { OverlayConfig } from './config.ts'

/** The settings that all nodes of an overlay share. */
export interface Rules
  extends Pick<OverlayConfig, 'overlay' | 'bits' | 'dimensions' | 'digitBits' | 'leaves' | 'backups' | 'k' | 'alpha'> {
  readonly timeout_us: Microseconds
  /** The lines of the listing that the user has disabled. */
  readonly without: readonly string[]
}

export function rulesOf({ config, network, without = [] }: Pick<Scenario, 'config' | 'network' | 'without'>): Rules {
  const { overlay, bits, dimensions, digitBits, leaves, backups, k, alpha } = config as OverlayConfig
  const timeout_us = timeoutOf(network.latency_ms)
  return Object.freeze({
    overlay,
    bits,
    dimensions,
    digitBits,
    leaves,
    backups,
    k,
    alpha,
    timeout_us,
    without,
  })
}

/** The lines of the listing that the user can disable. */
export const OPTIONAL_LINES = [
  'route.retry',
  'repair.forget',
  'split.update',
  'repair.takeover',
  'join.announce',
  'publish.pointer',
  'insert.multicast',
  'join.refresh',
  'seen.relax',
] as const

export const runs = ({ without }: Rules, line: (typeof OPTIONAL_LINES)[number]): boolean => !without.includes(line)
