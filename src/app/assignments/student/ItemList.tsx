import { Check } from 'lucide-react'
import { PlainHeadline } from '../../../ui/formula/PlainHeadline.tsx'
import type { StudentItem } from './itemAnswers.ts'
import { describeItemStatus, formatItemKind, formatItemTitle, isItemDone } from './itemLabels.ts'
import styles from './StudentAssignmentPage.module.css'

interface ItemListProps {
  readonly label: string
  readonly items: readonly StudentItem[]
  /** Leaves out the headlines. */
  readonly isCompact?: boolean
  onOpen(item: StudentItem): void
}

export function ItemList({ label, items, isCompact, onOpen }: ItemListProps) {
  return (
    <ol className={styles.items} aria-label={label}>
      {items.map((item) => (
        <li key={item.id}>
          <button type="button" data-item={item.id} data-done={isItemDone(item)} onClick={() => onOpen(item)}>
            <span>
              <b>{formatItemTitle(item)}</b> <small>{formatItemKind(item)}</small>
              {!isCompact && item.keyStep.claim !== item.stop.title && (
                <span className={styles.headline}>
                  <PlainHeadline claim={item.keyStep.claim} stopKind={item.stop.kind} />
                </span>
              )}
            </span>
            <span className={styles.status}>
              {isItemDone(item) && <Check size={16} />}
              {describeItemStatus(item)}
            </span>
          </button>
        </li>
      ))}
    </ol>
  )
}
