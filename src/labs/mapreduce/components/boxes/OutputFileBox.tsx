import { useContext } from 'react'
import { formatCountWithSeparators } from '../../../../engine/text/plural.ts'
import type { KeyValuePair } from '../../../../protocols/mapreduce/state.ts'
import { countMonospaceCharsThatFit, truncateLabel } from '../../../../scene/graphics/fitText.ts'
import { FollowedWordContext, rowHighlightBox, WordClickTarget } from '../../follow-word/ClickableWords.tsx'
import type { JobLayout } from '../../layout/jobLayout.ts'
import { layOutOutputRows } from '../../layout/keyRows.ts'
import { jobBoxPadding, jobBoxTitleBaseline } from '../../layout/text/boxText.ts'
import { monospaceCharWidth, textWidthInCharacters } from '../../layout/text/flowTokens.ts'
import type { OutputFileViewModel } from '../../model/outputFiles.ts'
import { MonospaceText } from '../MonospaceText.tsx'
import { DocumentShape } from '../shapes.tsx'
import ink from '../textStyles.module.css'
import styles from './boxes.module.css'
import { type JobBoxProps, OmittedKeyCountLabel, WrappedBoxText } from './boxParts.tsx'

const STATUS_LABELS = { none: 'empty', writing: 'writing', gone: 'no live replica' } as const

/** Draws an output file in HDFS. Its keys and values appear once the file is complete. */
export function OutputFileBox({ output, box, layout, active }: JobBoxProps & { output: OutputFileViewModel }) {
  const { fontSizes, zoom, detailed } = layout
  const { status, index, pairs } = output
  const stored = status === 'stored'
  const pad = jobBoxPadding(box, layout)
  const head = jobBoxTitleBaseline(box, layout)
  return (
    <g data-output={index} data-standing={status}>
      <DocumentShape
        box={box}
        zoom={zoom}
        className={`${stored ? '' : styles.pale} ${active ? styles.activeBox : ''}`}
      />
      <text className={stored ? ink.strong : ink.faint} x={box.x + pad} y={head} fontSize={fontSizes.text}>
        File {index}
      </text>
      {stored && detailed.reduces ? (
        <Pairs output={output} layout={layout} />
      ) : (
        <WrappedBoxText text={stored ? summaryOf(pairs) : STATUS_LABELS[status]} box={box} layout={layout} />
      )}
    </g>
  )
}

function summaryOf(pairs: readonly KeyValuePair[]): string {
  if (pairs.length > 12) return formatCountWithSeparators(pairs.length, 'pair')
  return pairs.map(([word, count]) => `${word}\u00a0${count}`).join(', ')
}

function Pairs({ output, layout }: { output: OutputFileViewModel; layout: JobLayout }) {
  const placed = layOutOutputRows(output, layout, useContext(FollowedWordContext))
  if (placed === undefined) return null
  const { mono } = layout.fontSizes
  return (
    <>
      {placed.rows.map(({ row: [word, count], x, y, width }, i) => {
        const charsIn = (space: number) => countMonospaceCharsThatFit(space, mono)
        const maxColumns = Math.max(charsIn(width * 0.6), charsIn(width) - word.length - 1)
        const value = String(count)
        const number = textWidthInCharacters(value) <= maxColumns ? value : truncateLabel(value, maxColumns)
        const numberWidth = textWidthInCharacters(number) * monospaceCharWidth(mono)
        return (
          <WordClickTarget key={i} keys={[word]} highlightBox={rowHighlightBox({ x, y, width }, mono)}>
            <text className={ink.data} x={x} y={y} fontSize={mono}>
              {truncateLabel(word, charsIn(width - numberWidth - 6))}
            </text>
            <MonospaceText text={number} className={ink.count} x={x + width - numberWidth} y={y} size={mono} />
          </WordClickTarget>
        )
      })}
      <OmittedKeyCountLabel rows={placed} layout={layout} />
    </>
  )
}
