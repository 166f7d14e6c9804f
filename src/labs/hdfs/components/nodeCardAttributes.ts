import type { Address } from '../../../engine/kernel/role.ts'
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
