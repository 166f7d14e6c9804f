import { useId } from 'react'
import {
  matchesLowercaseLetter,
  type PartialAndTotalLetterCounts,
  SAMPLE_TEXT_FOR_LETTER_COUNT,
} from '../../../../page-models/threads/divide-and-conquer/letterCount.ts'
import type { DivideAndConquerSettings } from '../../../../page-models/threads/divide-and-conquer/urlState.ts'
import styles from './DivideAndConquerFigure.module.css'

interface DivideAndConquerFigureProps {
  settings: DivideAndConquerSettings
  result: PartialAndTotalLetterCounts
}

/** Draws the flow from top to bottom: the work, its parts, the workers, their partial results, and the result. */
export function DivideAndConquerFigure({
  settings: { phase, letter },
  result: { parts, total },
}: DivideAndConquerFigureProps) {
  const hasCounts = phase !== 'partition'
  const hasTotal = phase === 'combine'
  const columns = parts.map((_, i) => (100 * (i + 0.5)) / parts.length)
  // The arrows of the partition and combine phases converge toward the center. They stay apart, so that their heads do
  // not overlap.
  const nearCenter = columns.map((x) => 50 + (x - 50) / 4)
  return (
    <div className={styles.flow} data-flows>
      <p className={styles.box}>
        <b>work</b> <span>{SAMPLE_TEXT_FOR_LETTER_COUNT.join(' ')}</span>
      </p>
      <FlowArrows from={nearCenter} to={columns} label="partition" />
      <div className={styles.row}>
        {parts.map(({ lines }, i) => (
          <p key={i} className={styles.box}>
            <b>w{i + 1}</b>{' '}
            <span>
              {lines.map((line) => (
                <TextLine key={line} line={line} markedLetter={hasCounts ? letter : undefined} />
              ))}
            </span>
          </p>
        ))}
      </div>
      <FlowArrows from={columns} />
      <div className={styles.row}>
        {parts.map((_, i) => (
          <p key={i} className={styles.worker}>
            worker {i + 1}
          </p>
        ))}
      </div>
      <FlowArrows from={columns} />
      <div className={styles.row}>
        {parts.map(({ count }, i) => (
          <p key={i} className={styles.value} data-pending={!hasCounts} data-new={phase === 'compute'}>
            r{i + 1} = {hasCounts ? count : '?'}
          </p>
        ))}
      </div>
      <FlowArrows from={columns} to={nearCenter} label="combine" />
      <p className={styles.value} data-pending={!hasTotal} data-new={hasTotal}>
        result = {hasTotal ? `${parts.map(({ count }) => count).join(' + ')} = ${total}` : '?'}
      </p>
    </div>
  )
}

function TextLine({ line, markedLetter }: { line: string; markedLetter: string | undefined }) {
  return (
    <span className={styles.line}>
      {Array.from(line, (character, i) =>
        markedLetter && matchesLowercaseLetter(character, markedLetter) ? <mark key={i}>{character}</mark> : character,
      )}{' '}
    </span>
  )
}

interface FlowArrowsProps {
  /** The x positions of the arrows' tails, in percent of the width. */
  from: readonly number[]
  /** The x positions of the arrows' heads, in percent of the width. By default, the arrows are vertical. */
  to?: readonly number[]
  label?: string
}

function FlowArrows({ from, to = from, label }: FlowArrowsProps) {
  const headId = useId()
  return (
    <div className={styles.arrows}>
      <svg aria-hidden="true">
        <marker id={headId} viewBox="0 0 8 8" refX="7" refY="4" markerWidth="5" markerHeight="5" orient="auto">
          <path d="M0 0L8 4L0 8Z" />
        </marker>
        {from.map((x, i) => (
          <line key={x} x1={`${x}%`} y1="4%" x2={`${to[i]}%`} y2="88%" markerEnd={`url(#${headId})`} />
        ))}
      </svg>
      {label && <b>{label}</b>}
    </div>
  )
}
