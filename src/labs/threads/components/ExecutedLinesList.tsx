import { type CSSProperties, useLayoutEffect, useRef, useState } from 'react'
import { useElementSize } from '../../../ui/hooks/useElementSize.ts'
import { Table } from '../../../ui/table/Table.tsx'
import tiles from '../interleavings/InterleavingList.module.css'
import type { ThreadsViewModel } from '../model/threadsViewModel.ts'
import { findSoleSharedVariableName, listExecutedThreadLines } from '../model/traceRows.ts'
import styles from './ExecutedLinesList.module.css'

/** The height of one table row, in em. It must match ExecutedLinesList.module.css. */
const ROW_HEIGHT = 2.2
/** The height of the headings, in em. It must match ExecutedLinesList.module.css. */
const HEAD_HEIGHT = 4.6

/** Shows the interleaving so far, one line per row. Only the latest lines that fit are shown. */
export function ExecutedLinesList({ picture }: { picture: ThreadsViewModel }) {
  const box = useRef<HTMLElement>(null)
  const size = useElementSize(box)
  const [heightInEm, setHeightInEm] = useState(0)
  useLayoutEffect(() => {
    if (size === undefined || box.current === null) return
    setHeightInEm(size.height / Number.parseFloat(getComputedStyle(box.current).fontSize))
  }, [size])
  const rows = listExecutedThreadLines(picture, Math.max(1, Math.floor((heightInEm - HEAD_HEIGHT) / ROW_HEIGHT)))
  const variable = findSoleSharedVariableName(picture)
  const { threads } = picture.survey.code
  return (
    <section ref={box} className={styles.trace} aria-label="Lines run so far">
      <h2>
        {(rows[0]?.number ?? 1) > 1 ? `The last ${rows.length} of ${rows.at(-1)?.number} lines` : 'Lines run so far'}
      </h2>
      <Table titles={['Thread', 'Line', variable ?? false]}>
        {rows.map(({ number, thread, text, result, watched }) => (
          <tr key={number}>
            <th scope="row">
              <b
                className={threads.indexOf(thread) % 2 === 1 ? tiles.second : tiles.first}
                style={colorsOfLaterThread(threads.indexOf(thread))}
              >
                {thread}
              </b>
            </th>
            <td>
              <code>{text}</code> {result !== undefined && <small>→ {result}</small>}
            </td>
            {watched !== undefined && <td className={styles.watched}>{watched}</td>}
          </tr>
        ))}
      </Table>
      {rows.length === 0 && <p>The threads take turns. Each line that a thread runs will appear here.</p>}
    </section>
  )
}

/** The first two threads have the colors of the interleavings. The next three get their own. */
const colorsOfLaterThread = (index: number): CSSProperties | undefined =>
  index > 1 && index < 5
    ? { background: `var(--cat-${index + 1}-tint)`, color: `var(--cat-${index + 1}-ink)`, boxShadow: 'inset 0 0 0 1px' }
    : undefined
