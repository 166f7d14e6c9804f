import { useContext } from 'react'
import type { KeyValuePair } from '../../../protocols/mapreduce/state.ts'
import { cut, monoFits, monoWidth } from '../drawing/fit.ts'
import type { Box, JobLayout } from '../drawing/layout.ts'
import { rowsOfOutput } from '../drawing/rows.ts'
import { headOf, padOf } from '../drawing/words.ts'
import type { OutputPicture } from '../picture/outputs.ts'
import { counted } from '../words.ts'
import styles from './boxes.module.css'
import ink from './ink.module.css'
import { Lines } from './Lines.tsx'
import { MoreKeys } from './MoreKeys.tsx'
import { CutCorner } from './shapes.tsx'
import { Followable, Followed, litRow } from './Words.tsx'

const WORDS = { none: 'empty', writing: 'writing', gone: 'no live replica' } as const

/** Draws an output file in HDFS. Its keys and values appear once the file is complete. */
export function OutputBox({
  output,
  box,
  layout,
  active,
}: {
  output: OutputPicture
  box: Box
  layout: JobLayout
  active: boolean
}) {
  const { fontSizes, zoom, detailed } = layout
  const { status, index, pairs } = output
  const stored = status === 'stored'
  const pad = padOf(box, layout)
  const head = headOf(box, layout)
  const look = stored ? '' : styles.pale
  return (
    <g data-output={index} data-standing={status}>
      <CutCorner box={box} zoom={zoom} className={`${look} ${active ? styles.activeBox : ''}`} />
      <text className={stored ? ink.strong : ink.faint} x={box.x + pad} y={head} fontSize={fontSizes.text}>
        File {index}
      </text>
      {!stored && <Lines text={WORDS[status]} box={box} from={head} pad={pad} fontSizes={fontSizes} />}
      {stored && detailed.reduces && <Pairs output={output} layout={layout} />}
      {stored && !detailed.reduces && (
        <Lines text={summaryOf(pairs)} box={box} from={head} pad={pad} fontSizes={fontSizes} />
      )}
    </g>
  )
}

function summaryOf(pairs: readonly KeyValuePair[]): string {
  if (pairs.length > 12) return counted(pairs.length, 'word')
  return pairs.map(([word, count]) => `${word}\u00a0${count}`).join(', ')
}

function Pairs({ output, layout }: { output: OutputPicture; layout: JobLayout }) {
  const placed = rowsOfOutput(output, layout, useContext(Followed))
  if (placed === undefined) return null
  const { rows } = placed
  const { mono } = layout.fontSizes
  return (
    <>
      {rows.map(({ row: [word, count], x, y, width }) => {
        const number = cut(
          String(count),
          Math.max(monoFits(width * 0.6, mono), monoFits(width, mono) - word.length - 1),
        )
        return (
          <Followable key={word} keys={[word]} highlightBox={litRow({ x, y, width }, mono)}>
            <text className={ink.data} x={x} y={y} fontSize={mono}>
              {cut(word, monoFits(width - monoWidth(number, mono) - 6, mono))}
            </text>
            <text className={ink.count} x={x + width} y={y} textAnchor="end" fontSize={mono}>
              {number}
            </text>
          </Followable>
        )
      })}
      <MoreKeys rows={placed} layout={layout} />
    </>
  )
}
