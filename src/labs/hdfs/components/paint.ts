import type { Address } from '../../../engine/kernel/role.ts'
import { paintLine, paintShape } from '../../../scene/graphics/tones.ts'
import type { HdfsViewModel } from '../model/hdfsViewModel.ts'
import styles from './figure.module.css'

/**
 * Returns the CSS classes and data attributes for the card of the client, the namenode or a datanode.
 * @param host the machine on which the node runs, whose crash the card shows.
 */
export function nodeCardAttributes({ up, active }: HdfsViewModel, node: Address, host = node) {
  return {
    className: `${styles.card} ${up.has(host) ? '' : styles.down} ${active.has(node) ? styles.active : ''}`,
    'data-node': node,
    'data-standing': up.has(node) ? 'up' : 'down',
  }
}

/** A thin line for control messages or power. */
export const paintLink = (isBroken = false) =>
  isBroken ? { ...paintLine('failed', 1.5), strokeDasharray: '5 5' } : paintLine('faint', 1.5)

export const PALE_BLOCK_PAINT = { ...paintShape('key'), strokeOpacity: 0.35 }
