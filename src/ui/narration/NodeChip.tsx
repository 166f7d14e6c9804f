import type { Address } from '../../engine/kernel/role.ts'
import styles from './NodeChip.module.css'
import { useNotation } from './useNotation.ts'

/** The style that shows a node's status: joining nodes are dashed, and failed nodes are red. */
export type NodeChipStyle = 'plain' | 'joining' | 'down' | 'faint'

/** Returns the style of a node's chip. */
export type NodeChipStyleGetter = (address: Address) => NodeChipStyle

export const getPlainNodeChipStyle: NodeChipStyleGetter = () => 'plain'

interface NodeChipProps {
  address: Address
  /** Text to show in place of the address. */
  label?: string
  tone?: NodeChipStyle
  selected?: boolean
  /** Whether the chip is in a sentence, where hovering over it highlights the node. */
  isMention?: boolean
}

/** Draws a node as a chip inside a sentence, a table or the listing. The selected node has a second ring. */
export function NodeChip({ address, label, tone = 'plain', selected = false, isMention = false }: NodeChipProps) {
  const { formatNode } = useNotation()
  return (
    <span
      className={`${styles.id} ${styles[tone]} ${selected ? styles.selected : ''}`}
      dir="auto"
      translate="no"
      {...(isMention && { 'data-mention': 'node', 'data-text': address })}
    >
      {label ?? formatNode(address)}
    </span>
  )
}
