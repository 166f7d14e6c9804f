import type { JobLayout } from '../drawing/layout.ts'
import type { KeyRowsLayout } from '../drawing/rows.ts'
import ink from './ink.module.css'

/** The last line of a box that cannot show all its keys. */
export function MoreKeysLabel({ rows: { more, moreAt }, layout }: { rows: KeyRowsLayout<unknown>; layout: JobLayout }) {
  if (more === 0) return null
  return (
    <text className={ink.faint} {...moreAt} fontSize={layout.fontSizes.text}>
      … {more.toLocaleString('en')} more
    </text>
  )
}
