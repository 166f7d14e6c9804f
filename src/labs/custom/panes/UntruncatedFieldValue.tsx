import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import { LOST_FIELD_TEXT, type NodeCardField } from '../model/nodeCards.ts'
import styles from './panes.module.css'

/** A field's whole value, which wraps if it is long. */
export function UntruncatedFieldValue({ field: { value, oldValue, isLost } }: { field: NodeCardField }) {
  if (isLost) return <span className={styles.lost}>{LOST_FIELD_TEXT}</span>
  return (
    <code className={styles.value}>
      {oldValue === undefined ? value : <ValueDiff before={oldValue} after={value} />}
    </code>
  )
}
