import { useMemo } from 'react'
import { COMPARED_RUN_LETTERS, ComparedRunLetterContext } from '../../store/compareSide.ts'
import { createSessionStore, SessionStoreContext } from '../../store/session/session.ts'
import { useIsPresenting, useView } from '../../store/view.ts'
import { ComparedRunHeader } from './ComparedRunHeader.tsx'
import { ComparedRunNarrationAndFigure } from './ComparedRunNarrationAndFigure.tsx'
import styles from './CompareRunsPage.module.css'
import { summarizeComparison } from './compareText.ts'
import { diffFrames } from './frameDifferences.ts'
import { RunComparisonTimeline } from './RunComparisonTimeline.tsx'
import { RunDifferenceTable } from './RunDifferenceTable.tsx'
import { alignRunPair, mapValuesOfBothRuns, type ValuesOfBothRuns } from './runPairing.ts'
import type { LoadedComparedRun } from './useLoadedComparedRun.ts'

interface Props {
  readonly sides: ValuesOfBothRuns<LoadedComparedRun>
  /** The position on the shared timeline that the URL asks for, if any. */
  readonly requestedPosition: number | undefined
  onSeek(position: number): void
  onChoose(side: 0 | 1, path: string | undefined): void
}

/** Shows two runs side by side at one position of their shared timeline. */
export function RunComparison({ sides, requestedPosition, onSeek, onChoose }: Props) {
  const revealsFuture = useView((view) => view.revealsFuture)
  const presenting = useIsPresenting()
  const pairing = useMemo(() => alignRunPair(sides), [sides])
  const { alignment } = pairing
  const position = Math.min(alignment.length, requestedPosition ?? alignment.positionOf(1, sides[1].opened.cursor))
  const runs = useMemo(
    () =>
      mapValuesOfBothRuns(sides, ({ opened }, i) => {
        const cursor = alignment.cursorAt(i, position)
        return { ...opened, cursor, frame: opened.recording.frame(cursor, revealsFuture) }
      }),
    [sides, alignment, position, revealsFuture],
  )
  // Create new stores whenever the position changes. Updating the existing stores would take an extra render, so the
  // two figures would lag behind the timeline.
  const sessions = useMemo(() => mapValuesOfBothRuns(runs, createSessionStore), [runs])
  const differences = useMemo(() => diffFrames(sides, [runs[0].frame, runs[1].frame]), [sides, runs])
  return (
    <div className={styles.comparison} data-position={position}>
      {mapValuesOfBothRuns(sides, (side, i) => {
        const run = { name: COMPARED_RUN_LETTERS[i], opened: runs[i], waits: alignment.isWaitingAt(i, position) }
        return (
          <SessionStoreContext key={i} value={sessions[i]}>
            <section className={styles.side} aria-label={`Run ${run.name}`} data-step={run.opened.cursor}>
              <ComparedRunLetterContext value={run.name}>
                <ComparedRunHeader
                  {...run}
                  side={side}
                  other={sides[i === 0 ? 1 : 0]}
                  onChoose={(path) => {
                    onSeek(position)
                    onChoose(i, path)
                  }}
                />
                <ComparedRunNarrationAndFigure {...run} views={side.views} marked={differences.nodes} />
              </ComparedRunLetterContext>
            </section>
          </SessionStoreContext>
        )
      })}
      <RunDifferenceTable
        differences={differences}
        summary={summarizeComparison(sides, pairing, position, differences, revealsFuture)}
      />
      <RunComparisonTimeline
        pairing={pairing}
        position={position}
        revealedUntil={revealsFuture && !presenting ? alignment.length : position}
        onSeek={onSeek}
      />
    </div>
  )
}
