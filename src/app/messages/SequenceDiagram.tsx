import { memo, type Ref, useEffect } from 'react'
import type { MessageRecord } from '../../engine/record/step.ts'
import {
  SEQUENCE_FONT_SIZE,
  SEQUENCE_LINE_HEIGHT,
  type SequenceArrow,
  type SequenceDiagramLayout,
} from '../../scene/sequenceDiagram.ts'
import { jumpToStep } from '../../store/player/player.ts'
import { useView } from '../../store/view.ts'
import styles from './SequenceDiagram.module.css'

const HEADER_HEIGHT = 28

type Tense = 'past' | 'now' | 'future'

interface SequenceDiagramProps {
  readonly layout: SequenceDiagramLayout
  /** The size of a diagram unit, in pixels. */
  readonly scale: number
  readonly tenseOf: (record: MessageRecord) => Tense
  /** Returns the tooltip of a message. */
  readonly describe: (record: MessageRecord) => string
  readonly ref: Ref<HTMLDivElement>
}

/** Draws a lane for each node and an arrow for each message. The panel lists the messages for screen readers. */
export function SequenceDiagram({ layout, scale, tenseOf, describe, ref }: SequenceDiagramProps) {
  const { width, height, lanes, arrows, notes } = layout
  const sizeOf = (units: number) => ({ width: width * scale, height: units * scale, viewBox: `0 0 ${width} ${units}` })
  const hoverMessage = useView((view) => view.hoverMessage)
  useEffect(() => () => hoverMessage(undefined), [hoverMessage])
  return (
    <div ref={ref} className={styles.diagram} aria-hidden translate="no" data-sequence-diagram>
      <svg className={styles.names} {...sizeOf(HEADER_HEIGHT)} fontSize={SEQUENCE_FONT_SIZE} aria-hidden>
        {lanes.map(({ node, name, x }) => (
          <text key={node} x={x} y={19} data-lane-of={node}>
            {name}
          </text>
        ))}
      </svg>
      <svg {...sizeOf(height)} fontSize={SEQUENCE_FONT_SIZE} aria-hidden>
        <path className={styles.lanes} d={lanes.map(({ x }) => `M${x} 0V${height}`).join('')} />
        {notes.map((note) => (
          <g key={note.top} className={styles.note} data-fault={note.isFault || undefined}>
            <rect x={6} y={note.top} width={width - 12} height={note.lines.length * SEQUENCE_LINE_HEIGHT + 3} rx={4} />
            <Label {...note} />
          </g>
        ))}
        {arrows.map((arrow) => (
          <Arrow key={arrow.record.id} {...{ arrow, describe }} tense={tenseOf(arrow.record)} />
        ))}
      </svg>
    </div>
  )
}

const Label = ({ lines, label }: Pick<SequenceArrow, 'lines' | 'label'>) =>
  lines.map((line, i) => (
    <text key={i} x={label.x} y={label.y + i * SEQUENCE_LINE_HEIGHT}>
      {line}
    </text>
  ))

type ArrowProps = Pick<SequenceDiagramProps, 'describe'> & { readonly arrow: SequenceArrow; readonly tense: Tense }

const Arrow = memo(function Arrow({ arrow, tense, describe }: ArrowProps) {
  const { record, status, line, end } = arrow
  const isMarked = useView((view) => view.hoveredMessage === record.id || view.markedMessages.has(record.id))
  const hoverMessage = useView((view) => view.hoverMessage)
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the arrow keys reach the same steps
    <g
      className={styles.arrow}
      data-arrow={record.id}
      data-tense={tense}
      data-status={status}
      data-highlighted={isMarked || undefined}
      onPointerEnter={() => hoverMessage(record.id)}
      onPointerLeave={() => hoverMessage(undefined)}
      onClick={() => jumpToStep(record.sentStep)}
    >
      <title>{describe(record)}</title>
      <path className={styles.target} d={line} />
      <path className={styles.line} d={line} />
      <path className={styles.end} d={end} />
      <Label {...arrow} />
    </g>
  )
})
