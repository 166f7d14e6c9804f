import { use } from 'react'
import { formatCountWithSeparators } from '../../../../engine/text/plural.ts'
import { TONES } from '../../../../scene/graphics/tones.ts'
import { memoizeMark } from '../../../../ui/marks/memoizeMark.ts'

import { ClickableWords, MarkedKeyContext } from '../../follow-word/ClickableWords.tsx'
import { layOutOutputRows } from '../../layout/keyRows.ts'
import type { OutputFileViewModel } from '../../model/outputFiles.ts'
import styles from './boxes.module.css'
import { JobBox, type JobBoxProps, PlaceholderLabel, placeholderInCell, WrappedBoxText } from './boxParts.tsx'

const STATUS_LABELS = { none: '', writing: 'Writing', gone: 'No live replica' } as const

/** Draws an output file in HDFS. Its keys and values appear once the file is complete. */
export const OutputFileBox = memoizeMark(function OutputFileBox({
  output,
  box: cell,
  ...props
}: JobBoxProps & { output: OutputFileViewModel }) {
  const { layout } = props
  const markedKey = use(MarkedKeyContext)
  const { status, index, pairs } = output
  const isStored = status === 'stored'
  const showsPairs = isStored && layout.columns.output.isOpen
  const box = showsPairs ? cell : placeholderInCell(cell, status === 'gone' ? 130 : 80, 64)
  const list = showsPairs ? layOutOutputRows(output, box, layout, markedKey) : undefined
  return (
    <JobBox
      {...props}
      box={box}
      isFile
      heading={status === 'none' ? undefined : { names: [`File ${index}`], isQuiet: !isStored }}
      look={isStored ? 'open' : status === 'gone' ? 'lost' : 'future'}
      data-output={index}
      data-standing={status}
    >
      {status === 'none' && <PlaceholderLabel box={box} text={`File ${index}`} />}
      {list?.rows.map(({ row: [key], tokens, y, height }, i) => (
        <g key={i} data-line={key}>
          {key === markedKey && (
            <rect fill={TONES.key.tint} x={box.x + 4} y={y} width={box.width - 8} height={height} rx={7} />
          )}
          <ClickableWords words={tokens} />
        </g>
      ))}
      {list ? (
        <g className={styles.faintWords}>
          <ClickableWords words={list.note} />
        </g>
      ) : (
        <WrappedBoxText
          text={isStored ? formatCountWithSeparators(pairs.length, 'pair') : STATUS_LABELS[status]}
          box={box}
          layout={layout}
        />
      )}
    </JobBox>
  )
})
