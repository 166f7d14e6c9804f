import type { Address } from '../../../engine/kernel/role.ts'
import type { HdfsViewModel } from '../model/hdfsViewModel.ts'
import styles from './figure.module.css'

/** Returns the CSS classes and data attributes for the card of the client, the namenode or a datanode. */
export function nodeCardAttributes({ up, active }: HdfsViewModel, node: Address) {
  return {
    className: `${styles.card} ${up.has(node) ? '' : styles.down} ${active.has(node) ? styles.active : ''}`,
    'data-node': node,
    'data-standing': up.has(node) ? 'up' : 'down',
  }
}
