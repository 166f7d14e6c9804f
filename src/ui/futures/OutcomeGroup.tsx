import { useState } from 'react'
import type { Future } from '../../engine/explore/futures.ts'
import { nameOf, type Outcome } from '../../scene/futures.ts'
import { useAsked } from '../../store/futures/asked.ts'
import { useView } from '../../store/view.ts'
import { type FrameLook, frameWidth, OrderFrame } from './OrderFrame.tsx'
import styles from './OutcomeGroup.module.css'

/** Of more orders that come to the same only these are shown at first. */
const SHOWN = 24
/** Between two frames, and of the borders of one, in pixels. */
const GAP = 5
const BORDERS = 2
/** The names of the receivers beside each row have the room that they need, up to this. */
const WIDEST_NAMES = 72
const LETTER = { page: 8.5, projection: 11 } as const

/** The orders that come to the same: how many, what they come to, and each as a small frame. */
export function OutcomeGroup({
  outcome,
  all,
  look,
  width,
  tabStop,
  wordsOf,
  onEnter,
}: {
  outcome: Outcome
  all: readonly Outcome[]
  look: FrameLook
  /** The room there is, in pixels. */
  width: number
  /** The one order that Tab leads to; the arrows go on from there. */
  tabStop: Future['order'] | undefined
  /** An order in words. */
  wordsOf: (future: Future) => string
  onEnter: (future: Future) => void
}) {
  const { futures, broken, milestones } = outcome
  const [isWhole, setWhole] = useState(false)
  const order = useAsked((asked) => asked.order)
  const { point } = useAsked.getState()
  const shown = isWhole ? futures : futures.slice(0, SHOWN)
  const presenting = useView((view) => view.presenting)
  const longest = Math.max(...look.receivers.map((receiver) => String(receiver).length))
  const names = Math.min(WIDEST_NAMES, (longest + 0.5) * LETTER[presenting ? 'projection' : 'page'])
  const inRow = Math.max(1, Math.floor((width - names) / (frameWidth(look.travellers.size) + BORDERS + GAP)))
  const rows = Array.from({ length: Math.ceil(shown.length / inRow) }, (_, row) =>
    shown.slice(row * inRow, (row + 1) * inRow),
  )
  const name = nameOf(outcome, all)
  return (
    <section className={styles.group} data-outcome={name} data-broken={broken.length > 0 || undefined}>
      <h3>
        <b>{futures.length}</b> {futures.length === 1 ? 'order' : 'orders'}: {name}
        {broken.length > 0 && <span>✕ {milestones.length > 0 && broken.join(', ')}</span>}
      </h3>
      {rows.map((row) => (
        <div key={row[0]?.order.join()} className={styles.row}>
          <span className={styles.names} style={{ width: names }} aria-hidden="true">
            {look.receivers.map((receiver) => (
              <bdi key={receiver}>{receiver}</bdi>
            ))}
          </span>
          {row.map((future) => (
            <button
              key={future.order.join()}
              type="button"
              className={styles.frame}
              data-order={future.order.join()}
              aria-label={`${wordsOf(future)}: ${name}`}
              aria-pressed={order === future.order}
              tabIndex={future.order === tabStop ? 0 : -1}
              onPointerEnter={({ pointerType }) => pointerType === 'mouse' && point(future.order)}
              onFocus={({ currentTarget }) => currentTarget.matches(':focus-visible') && point(future.order)}
              // A finger cannot point first: its first touch does.
              onClick={() => (order === future.order ? onEnter(future) : point(future.order))}
            >
              <OrderFrame future={future} look={look} />
            </button>
          ))}
        </div>
      ))}
      {futures.length > SHOWN && (
        <button
          type="button"
          className={styles.more}
          aria-expanded={isWhole}
          onClick={() => setWhole(!isWhole)}
        >
          {isWhole ? 'Show fewer' : `Show ${futures.length - SHOWN} more`}
        </button>
      )}
    </section>
  )
}
