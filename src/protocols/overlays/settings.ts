import type { Microseconds } from '../../engine/kernel/time.ts'
import { dhtRequestTimeoutFor } from '../dht/pendingRequests.ts'
import type { OverlayConfig, OverlayScenario } from './config.ts'

/** The settings that all nodes of an overlay share. */
export interface OverlaySettings
  extends Pick<OverlayConfig, 'overlay' | 'bits' | 'dimensions' | 'digitBits' | 'leaves' | 'backups' | 'k' | 'alpha'> {
  readonly timeout_us: Microseconds
  /** The ids of the pseudocode lines that the user has disabled. */
  readonly without: readonly string[]
}

export function getOverlaySettings({
  config,
  network,
  without = [],
}: Pick<OverlayScenario, 'config' | 'network' | 'without'>): OverlaySettings {
  const { overlay, bits, dimensions, digitBits, leaves, backups, k, alpha } = config
  const timeout_us = dhtRequestTimeoutFor(network.latency_ms)
  return Object.freeze({ overlay, bits, dimensions, digitBits, leaves, backups, k, alpha, timeout_us, without })
}

/** The ids of the pseudocode lines that the user can disable, to see what breaks without them. */
export const OVERLAY_LINES_USER_CAN_DISABLE = [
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

export const isOverlayCodeLineEnabled = (
  { without }: OverlaySettings,
  line: (typeof OVERLAY_LINES_USER_CAN_DISABLE)[number],
): boolean => !without.includes(line)
