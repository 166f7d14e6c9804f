import type { ReactNode } from 'react'
import { isNodeUp } from '../../../../engine/kernel/world.ts'
import type { ChordState } from '../../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../../scene/frameFocus.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import { NodeChip } from '../../../../ui/narration/NodeChip.tsx'
import { useNotation } from '../../../../ui/narration/useNotation.ts'
import { chipStyleForRingNodeStatus } from '../../model/nodeText.ts'
import { getRingNodeStatus } from '../../model/ringSnapshot.ts'
import { findPartsOfNewSuccessorList } from '../../model/successorListSource.ts'
import { getOldAndNewSuccessorList } from '../../model/successorLists.ts'
import type { ChordFrame } from '../../typedRun.ts'
import styles from './SuccessorListPanel.module.css'

const MAX_ROWS = 9
/** A longer list does not fit on one line, so the panel then shows only one node’s list, with one entry per line. */
const MAX_ENTRIES_PER_ROW = 6

interface SuccessorListPanelProps {
  frame: ChordFrame
  focus: DisplayedStepDetails
  /** All nodes of the ring in ascending order. */
  ids: readonly DhtId[]
  /** The node whose list the ring shows as arrows. */
  owner: DhtId | undefined
}

/**
 * Shows the successor lists beside the ring. In a step where a node receives its successor's list, the panel shows only
 * how that node builds its new list from the received list (CS162 slide 30).
 */
export function SuccessorListPanel({ frame, focus, ids, owner }: SuccessorListPanelProps) {
  const { write } = useNotation()
  const listOf = (id: DhtId) => getOldAndNewSuccessorList({ id, state: frame.state(id) as ChordState, focus })
  const chips = (list: readonly DhtId[], isFaint = false) =>
    list.map((id, i) => {
      const tone = chipStyleForRingNodeStatus(getRingNodeStatus(frame, id))
      // A small ring can have the same node twice in a list, so the React key is the index.
      return <NodeChip key={i} address={id} tone={isFaint && tone === 'plain' ? 'faint' : tone} />
    })
  const current = ids.find((id) => id === focus.nodes[0])
  const inputs = current === undefined ? undefined : findPartsOfNewSuccessorList(focus, current, listOf(current).after)

  if (current !== undefined && inputs !== undefined) {
    const { before, after, changed } = listOf(current)
    const copied = after.slice(inputs.own.length)
    return (
      <Panel title={write(`Successor list of node ${current}`)}>
        <Row label="Old list">{chips(before)}</Row>
        <Row label={write(`Sent by node ${inputs.from}`)}>
          <span className={styles.received}>{chips(inputs.list)}</span>
        </Row>
        <Row label="New list" isChanged={changed}>
          {chips(after.slice(0, inputs.own.length))}
          {copied.length > 0 && (
            <>
              +<span className={styles.received}>{chips(copied)}</span>
            </>
          )}
        </Row>
      </Panel>
    )
  }

  const ownList = owner === undefined || !isNodeUp(frame, owner) ? [] : listOf(owner).after
  if (ownList.length > MAX_ENTRIES_PER_ROW) {
    const firstLive = ownList.findIndex((id) => isNodeUp(frame, id))
    return (
      <Panel title={write(`Successor list of node ${owner}`)} className={styles.single}>
        {ownList.map((id, i) => (
          <Row key={i} label={`Entry ${i + 1}`} isCurrent={i === firstLive}>
            {chips([id])}
            <small>{isNodeUp(frame, id) ? i === firstLive && i > 0 && 'first live successor' : 'down'}</small>
          </Row>
        ))}
      </Panel>
    )
  }

  // For a large ring, list only the nodes near the node that acts in the current step.
  const first = clamp(ids.indexOf(current as DhtId) - MAX_ROWS / 2, 0, ids.length - MAX_ROWS)
  return (
    <Panel title="Successor lists">
      {ids.slice(first, first + MAX_ROWS).map((id) => (
        <Row key={id} label={write(`Node ${id}`)} isChanged={listOf(id).changed} isCurrent={id === owner}>
          {isNodeUp(frame, id) ? chips(listOf(id).after, id !== owner) : <small>down</small>}
        </Row>
      ))}
    </Panel>
  )
}

function Panel({
  title,
  className = '',
  children,
}: {
  title: string
  className?: string | undefined
  children: ReactNode
}) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll long lists
    <section className={`${styles.panel} ${className}`} aria-label={title} tabIndex={0} data-successor-lists>
      <h2>{title}</h2>
      <dl>{children}</dl>
    </section>
  )
}

interface RowProps {
  label: string
  isChanged?: boolean
  isCurrent?: boolean
  children: ReactNode
}

function Row({ label, isChanged, isCurrent, children }: RowProps) {
  return (
    <div className={isChanged ? styles.changed : isCurrent ? styles.current : undefined}>
      <dt>{label}</dt>
      <dd>{children}</dd>
    </div>
  )
}
