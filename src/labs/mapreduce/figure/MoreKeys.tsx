import type { JobLayout } from '../drawing/layout.ts'
import type { Rows } from '../drawing/rows.ts'
import ink from './ink.module.css'

/** The last line of a box that cannot show all its keys. */
export function MoreKeys({ rows: { more, moreAt }, layout }: { rows: Rows<unknown>; layout: JobLayout }) {
  if (more === 0) return null
  return (
    <text className={ink.faint} {...moreAt} fontSize={layout.fontSizes.text}>
      … {more.toLocaleString('en')} more
    </text>
  )
}
