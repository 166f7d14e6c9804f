import type { Address } from '../engine/kernel/role.ts'
import styles from './NodeId.module.css'

/** How a node stands: joining nodes are dashed, failed ones struck through. */
export type NodeTone = 'plain' | 'joining' | 'down' | 'faint'

/** A node, drawn as itself inside a sentence, a table or the listing; the selected one has a second ring. */
export function NodeId({
  address,
  label,
  tone = 'plain',
  selected = false,
  isMention = false,
}: {
  address: Address
  /** Text to show in place of the address. */
  label?: string | undefined
  tone?: NodeTone
  selected?: boolean
  /** It stands in a sentence, where it can be pointed at. */
  isMention?: boolean
}) {
  return (
    <span
      className={`${styles.id} ${styles[tone]} ${selected ? styles.selected : ''}`}
      dir="auto"
      {...(isMention && { 'data-mention': 'node', 'data-text': address })}
    >
      {label ?? address}
    </span>
  )
}
