import { ChevronsLeft, ChevronsRight } from 'lucide-react'
import { formatCount } from '../../../engine/text/plural.ts'
import { FigureHtmlBox } from '../../../ui/marks/FigureHtmlBox.tsx'
import type { LineageLayout } from '../layout/lineageLayout.ts'
import styles from './lineage.module.css'

/** The icon and two lines of text need this height. Beside a single row, the button extends up between the headings. */
const MIN_BUTTON_HEIGHT = 54

interface FoldButtonsProps {
  layout: LineageLayout
  onFocus(rdd: number): void
}

/**
 * Draws a button for each fold, which is a group of hidden columns. The button brings the nearest hidden RDD into view.
 */
export function RevealHiddenRddButtons({ layout: { slots, focusRdd }, onFocus }: FoldButtonsProps) {
  const focusIndex = slots.findIndex(({ columns }) =>
    columns.some(({ chain }) => chain.some(({ id }) => id === focusRdd)),
  )
  return slots.map(({ isFold, columns, x, width, lane: { top, bottom } }, index) => {
    const height = Math.max(MIN_BUTTON_HEIGHT, bottom - top)
    const isEarlier = index < focusIndex
    const nearest = columns.at(isEarlier ? -1 : 0)
    if (!isFold || nearest === undefined) return null
    const count = columns.flatMap(({ chain }) => chain).length
    const Icon = isEarlier ? ChevronsLeft : ChevronsRight
    const label = `Show the ${isEarlier ? 'previous' : 'next'} ${formatCount(count, 'RDD')}`
    return (
      // The first and the last button keep their React keys when other columns come into view, so they keep the
      // keyboard focus.
      <FigureHtmlBox key={index === slots.length - 1 ? 'last' : index} rect={{ x, y: bottom - height, width, height }}>
        <button
          type="button"
          className={styles.fold}
          title={label}
          aria-label={label}
          data-fold={isEarlier ? 'earlier' : 'later'}
          onClick={() => onFocus(nearest.rdd.id)}
        >
          <Icon size={16} aria-hidden="true" />
          <span>{formatCount(count, 'RDD')}</span>
        </button>
      </FigureHtmlBox>
    )
  })
}
