import { memo, type NamedExoticComponent, type ReactNode } from 'react'
import { isSameData } from '../../scene/isSameData.ts'

/** Deep enough for the values of a pair, in a row of a task. */
const MAX_COMPARED_DEPTH = 7

/** Each scene builds its data again, so a mark compares its props by their contents. They must be plain data. */
export const memoizeMark = <Props extends object>(Mark: (props: Props) => ReactNode): NamedExoticComponent<Props> =>
  memo(Mark, (before, next) => isSameData(before, next, MAX_COMPARED_DEPTH))
