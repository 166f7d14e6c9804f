import { type ReactNode, useState } from 'react'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { Button } from '../../../ui/controls/Button.tsx'

const MORE_ENTRY_COUNT = 100

/** Returns the first entries of a list that may have thousands, and a button that shows more. */
export function useFirstEntries<Entry>(entries: readonly Entry[], firstCount: number): [Entry[], ReactNode] {
  const [shownCount, setShownCount] = useState(firstCount)
  const hiddenCount = entries.length - shownCount
  return [
    entries.slice(0, shownCount),
    entries.length > firstCount && (
      <Button key="more" onClick={() => setShownCount(hiddenCount > 0 ? shownCount + MORE_ENTRY_COUNT : firstCount)}>
        {hiddenCount > 0 ? `Show more (${formatWithSeparators(hiddenCount)} left)` : 'Show fewer'}
      </Button>
    ),
  ]
}

interface LongListProps<Entry> {
  entries: readonly Entry[]
  render(entry: Entry): ReactNode
  /** Needed if an entry has a state of its own. */
  getKey?(entry: Entry): string
  firstCount?: number
}

export function LongList<Entry>({ entries, render, getKey, firstCount = 5 }: LongListProps<Entry>) {
  const [shown, moreButton] = useFirstEntries(entries, firstCount)
  return (
    <>
      <ul>
        {shown.map((entry, i) => (
          <li key={getKey?.(entry) ?? i}>{render(entry)}</li>
        ))}
      </ul>
      {moreButton}
    </>
  )
}
