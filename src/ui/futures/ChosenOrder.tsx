import type { CSSProperties } from 'react'
import type { Future } from '../../engine/explore/futures.ts'
import styles from './ChosenOrder.module.css'
import type { FrameLook } from './OrderFrame.tsx'

/** The order that is pointed at, message by message, with what each finds. It takes no more room than the hint before it. */
export function ChosenOrder({
  future,
  look: { travellers },
}: {
  future: Future | undefined
  look: FrameLook
}) {
  return (
    <footer className={styles.chosen} style={{ '--lines': travellers.size } as CSSProperties}>
      {future === undefined ? (
        <p className={styles.hint}>
          Each box shows one order in which the messages can arrive, from left to right. Point at a box for a
          preview, or click it to run that order.
        </p>
      ) : (
        <ol>
          {future.order.map((id, i) => {
            const message = travellers.get(id)
            return (
              <li key={id} title={future.finds[i]}>
                <b>
                  <bdi>{message?.label}</bdi> → {message?.to}
                </b>
                <span>{future.finds[i]}</span>
              </li>
            )
          })}
        </ol>
      )}
    </footer>
  )
}
