import type { JobLayout } from '../../layout/jobLayout.ts'
import type { KeyRowsLayout } from '../../layout/keyRows.ts'
import ink from '../textStyles.module.css'

/** The last line of a box that cannot show all its keys. */
export function MoreKeysLabel({ rows: { more, moreAt }, layout }: { rows: KeyRowsLayout<unknown>; layout: JobLayout }) {
  if (more === 0) return null
  return (
    <text className={ink.faint} {...moreAt} fontSize={layout.fontSizes.text}>
      … {more.toLocaleString('en')} more
    </text>
  )
}
