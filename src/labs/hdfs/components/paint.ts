import type { Address } from '../../../engine/kernel/role.ts'
import { paintLine, paintShape } from '../../../scene/graphics/tones.ts'
import type { HdfsRacksScene } from '../scene.ts'
import styles from './figure.module.css'

/**
 * Returns the props that the cards of the client, the namenode and the datanodes share.
 * @param host the machine on which the node runs, whose crash the card shows.
 * @param isOff whether the machine has only lost power, so that its disk is intact.
 */
export function describeNodeCard(
  { viewModel: { up }, activeCards, chosen }: HdfsRacksScene,
  node: Address,
  { host = node, isOff = false } = {},
) {
  return {
    status: up.has(host) ? (activeCards.has(node) ? 'active' : 'plain') : 'failed',
    frame: isOff ? { fill: 'var(--page)' } : undefined,
    className: up.has(host) || isOff ? '' : styles.crashed,
    isSelected: node === chosen,
    'data-node': node,
    'data-standing': up.has(node) ? 'up' : 'down',
  } as const
}

/** The note of the client or the namenode continues the title as a sentence. */
export const SUBTITLE_STYLE = { anchor: 'start', tone: 'plain' } as const

/** A thin line for control messages or power. */
export const paintLink = (isBroken = false) =>
  isBroken ? { ...paintLine('failed', 1.5), strokeDasharray: '5 5' } : paintLine('faint', 1.5)

export const PALE_BLOCK_PAINT = { ...paintShape('key'), strokeOpacity: 0.35 }
