import { Fragment } from 'react'
import styles from './KeyCaps.module.css'
import { formatKeyName } from './keyEvents.ts'

/** Draws the alternative shortcuts of a command as key caps. */
export function KeyCaps({ keys }: { keys: readonly string[] }) {
  return (
    <span className={styles.keys}>
      {keys.map((key, i) => (
        <Fragment key={key}>
          {i > 0 && <span className="visually-hidden"> or </span>}
          <kbd>{formatKeyName(key)}</kbd>
        </Fragment>
      ))}
    </span>
  )
}
