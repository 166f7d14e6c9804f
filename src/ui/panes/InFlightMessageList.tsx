import { useState } from 'react'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import type { Point } from '../../scene/graphics/geometry.ts'
import { messagesByImportance } from '../../scene/visibleMessages.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { useView } from '../../store/view.ts'
import { useNotation } from '../narration/useNotation.ts'
import { FeatureSlot } from '../slots.tsx'
import { MessageMenu } from '../stage/MessageMenu.tsx'
import styles from './InFlightMessageList.module.css'

/** The list shows two messages if their labels together have at most this many characters. Otherwise it shows one. */
const MAX_ROW_CHARACTERS = 12

/**
 * Lists the messages in flight as buttons, starting with the one that the narration describes. This gives keyboard and
 * screen reader users access to the message menus.
 */
export function InFlightMessageList({ minShown = 1 }: { minShown?: number }) {
  const opened = useLoadedRun()
  const { write, formatNode } = useNotation()
  const hoverMessage = useView((view) => view.hoverMessage)
  const [isExpanded, setExpanded] = useState(false)
  const [menu, setMenu] = useState<{ message: MessageId; at: Point }>()
  if (opened === undefined) return null
  const inFlight = messagesByImportance(opened.frame).filter(({ look }) => look.tone !== 'lost')
  if (inFlight.length === 0) return <span className={styles.none}>no messages</span>
  const labelOf = (message: unknown) => write(opened.protocol.label(message, opened.frame))
  const firstTwoLabels = inFlight.slice(0, 2).map(({ record }) => labelOf(record.message))
  const shown = Math.max(minShown, firstTwoLabels.join('').length <= MAX_ROW_CHARACTERS ? 2 : 1)
  return (
    <span className={`${styles.list} ${isExpanded || minShown > 1 ? styles.all : ''}`}>
      {inFlight.slice(0, isExpanded ? inFlight.length : shown).map(({ record, look }) => (
        <button
          key={record.id}
          type="button"
          className={styles.message}
          data-flying={record.id}
          data-tone={look.tone}
          aria-haspopup="menu"
          aria-label={`${labelOf(record.message)} to ${formatNode(record.to)} from ${formatNode(record.from)}: open the message menu`}
          onClick={(event) => {
            const box = event.currentTarget.getBoundingClientRect()
            setMenu({ message: record.id, at: { x: box.left, y: box.bottom } })
          }}
          onPointerEnter={() => hoverMessage(record.id)}
          onPointerLeave={() => hoverMessage(undefined)}
          onFocus={() => hoverMessage(record.id)}
          onBlur={() => hoverMessage(undefined)}
        >
          <bdi translate="no">{labelOf(record.message)}</bdi> <small>to {formatNode(record.to)}</small>
        </button>
      ))}
      {inFlight.length > shown && (
        <button
          type="button"
          className={styles.more}
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
        >
          {isExpanded ? 'Show fewer' : `+${inFlight.length - shown}`}
        </button>
      )}
      <FeatureSlot name="InFlightAction" opened={opened} className={styles.whatIf} />
      {menu && <MessageMenu {...menu} onClose={() => setMenu(undefined)} />}
    </span>
  )
}
