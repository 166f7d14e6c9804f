import { useMemo } from 'react'
import { COMPARE_SIDES, CompareSideContext } from '../../store/compareSide.ts'
import { SessionOverride } from '../../store/session/session.ts'
import { useView } from '../../store/view.ts'
import styles from './CompareRunsPage.module.css'
import { CompareSideHeader } from './CompareSideHeader.tsx'
import { CompareSideStage } from './CompareSideStage.tsx'
import { summarizeComparison } from './compareText.ts'
import { DifferenceTable } from './DifferenceTable.tsx'
import { diffFrames } from './frameDifferences.ts'
import { RunComparisonTimeline } from './RunComparisonTimeline.tsx'
import { type BothSides, mapBothSides, pairRuns } from './runPairing.ts'
import type { CompareSide } from './useCompareSide.ts'

interface Props {
  readonly sides: BothSides<CompareSide>
  /** The position in the URL. */
  readonly requestedPosition: number | undefined
  onSeek(position: number): void
  onChoose(side: 0 | 1, path: string | undefined): void
}

/** Shows two recorded runs side by side at one position of their shared timeline. */
export function RunComparison({ sides, requestedPosition, onSeek, onChoose }: Props) {
  const revealsFuture = useView((view) => !view.predicting)
  const pairing = useMemo(() => pairRuns(sides), [sides])
  const { alignment } = pairing
  const position = Math.min(alignment.length, requestedPosition ?? alignment.positionOf(1, sides[1].opened.cursor))
  const sessions = useMemo(
    () =>
      mapBothSides(sides, ({ opened }, i) => {
        const cursor = alignment.cursorAt(i, position)
        return { opened: { ...opened, cursor, frame: opened.recording.frame(cursor, revealsFuture) } }
      }),
    [sides, alignment, position, revealsFuture],
  )
  const differences = useMemo(
    () =>
      diffFrames(
        sides,
        mapBothSides(sessions, ({ opened }) => opened.frame),
      ),
    [sides, sessions],
  )
  return (
    <div className={styles.comparison} data-position={position}>
      {mapBothSides(sides, (side, i) => (
        <SessionOverride key={i} value={sessions[i]}>
          <section className={styles.side} aria-label={`Run ${COMPARE_SIDES[i]}`} data-step={sessions[i].opened.cursor}>
            <CompareSideContext value={COMPARE_SIDES[i]}>
              <CompareSideHeader
                name={COMPARE_SIDES[i]}
                side={side}
                other={sides[i === 0 ? 1 : 0]}
                opened={sessions[i].opened}
                waits={alignment.isWaitingAt(i, position)}
                onChoose={(path) => {
                  onSeek(position)
                  onChoose(i, path)
                }}
              />
              <CompareSideStage
                name={COMPARE_SIDES[i]}
                views={side.views}
                opened={sessions[i].opened}
                waits={alignment.isWaitingAt(i, position)}
                marked={differences.nodes}
              />
            </CompareSideContext>
          </section>
        </SessionOverride>
      ))}
      <DifferenceTable
        differences={differences}
        summary={summarizeComparison(sides, pairing, position, differences, revealsFuture)}
      />
      <RunComparisonTimeline
        pairing={pairing}
        position={position}
        revealedUntil={revealsFuture ? alignment.length : position}
        onSeek={onSeek}
      />
    </div>
  )
}
