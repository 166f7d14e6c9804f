import { useLayoutEffect, useRef, useState } from 'react'
import { useElementSize } from '../../../ui/hooks/useElementSize.ts'
import tiles from '../interleavings/InterleavingList.module.css'
import type { ThreadsViewModel } from '../model/threadsViewModel.ts'
import { findOnlySharedVariable, type ThreadTraceRow, threadTraceRows } from '../model/traceRows.ts'
import styles from './ExecutedLinesList.module.css'

/** Heights in em. They must match the style sheet. */
const [ROW_HEIGHT, HEAD_HEIGHT] = [2.2, 4.6]

/** Shows the interleaving so far, one line per row. Only the latest lines that fit are shown. */
export function ExecutedLinesList({ picture }: { picture: ThreadsViewModel }) {
  const box = useRef<HTMLElement>(null)
  const size = useElementSize(box)
  const [heightInEm, setHeightInEm] = useState(0)
  useLayoutEffect(() => {
    if (size === undefined || box.current === null) return
    setHeightInEm(size.height / Number.parseFloat(getComputedStyle(box.current).fontSize))
  }, [size])
  const rows = threadTraceRows(picture, Math.max(1, Math.floor((heightInEm - HEAD_HEIGHT) / ROW_HEIGHT)))
  const variable = findOnlySharedVariable(picture)
  const { threads } = picture.survey.code
  return (
    <section ref={box} className={styles.trace} aria-label="Lines run so far">
      <h2>Lines run so far</h2>
      <table>
        <thead>
          <tr>
            <th scope="col">Thread</th>
            <th scope="col">Line</th>
            {variable && <th scope="col">{variable}</th>}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <Row key={row.number} row={row} isOddThread={threads.indexOf(row.thread) % 2 === 1} />
          ))}
        </tbody>
      </table>
      {rows.length === 0 && <p>The threads take turns. Each line that a thread runs will appear here.</p>}
    </section>
  )
}

function Row({ row: { thread, text, result, watched }, isOddThread }: { row: ThreadTraceRow; isOddThread: boolean }) {
  return (
    <tr>
      <th scope="row">
        <b className={isOddThread ? tiles.second : tiles.first}>{thread}</b>
      </th>
      <td>
        <code>{text}</code> {result !== undefined && <small>→ {result}</small>}
      </td>
      {watched !== undefined && <td className={styles.watched}>{watched}</td>}
    </tr>
  )
}
