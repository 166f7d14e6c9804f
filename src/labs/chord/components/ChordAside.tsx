import { type CSSProperties, useMemo } from 'react'
import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import type { RunMeasure } from '../../../narration/story/labStory.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { useTargetKeyStep } from '../../../store/player/player.ts'
import { useIsStudying } from '../../../store/presentedStop.ts'
import { HeldChildren } from '../../../ui/stage/HoldStillDuringAnimation.tsx'
import { isFingerTableLong } from '../layout/fingerTableLayout.ts'
import type { ChordRingShapes } from '../layout/ringShapes.ts'
import type { RingAsideLayout } from '../layout/stageLayout.ts'
import type { ChordStageInputs } from '../layout/stageShapes.ts'
import type { NodeCardSlots } from '../model/cardSlots.ts'
import { findCurrentWrongLookupResult } from '../model/lookupComparison.ts'
import { findFinishedLookupDistances, findLookupDistances } from '../model/lookupDistances.ts'
import { describeWrongLookup } from '../model/wrongLookupResult.ts'
import type { ChordScenario } from '../typedRun.ts'
import { ChordNodeCards } from './ChordNodeCards.tsx'
import { ChordOutcomeNotes } from './ChordOutcomeNotes.tsx'
import styles from './ChordStage.module.css'
import { FingerTablePanel } from './finger-table/FingerTablePanel.tsx'
import { HopCountHistogram } from './HopCountHistogram.tsx'
import { KeysPerMachineChart } from './KeysPerMachineChart.tsx'
import { LookupPathComparisonPanel } from './LookupPathComparisonPanel.tsx'
import { LookupSuccessRateNotice } from './LookupSuccessRateNotice.tsx'
import { SuccessorListPanel } from './successor-lists/SuccessorListPanel.tsx'
import type { ChordSidePanel } from './useChordSidePanel.ts'

/** Three cards and a notice below them need this height, in pixels before scaling. */
const MIN_HEIGHT_FOR_NOTICE = 290
/** Below more notes than this, the notice would look like a further note that has lost its number. */
const MAX_NOTES_WITH_NOTICE = 2

interface ChordAsideProps {
  inputs: ChordStageInputs
  scenario: ChordScenario
  panel: ChordSidePanel
  aside: RingAsideLayout | undefined
  slots: NodeCardSlots | undefined
  listOwner: DhtId | undefined
  ids: readonly DhtId[]
  hasPageControls: boolean
  /** The facts of an outcome. If any has a note, the notes replace the cards. */
  facts: readonly RunMeasure[]
  shapes: ChordRingShapes | undefined
}

/** The panel or the node cards beside the ring, and the notice about a wrong result or about crashed nodes. */
export function ChordAside({
  inputs,
  scenario,
  panel,
  aside,
  slots = [],
  listOwner,
  ids,
  hasPageControls,
  facts,
  shapes,
}: ChordAsideProps) {
  const { frame, focus, toggles, clicked, broken } = inputs
  const { kind, fingers, comparison } = panel
  const { bits } = scenario.config
  // Between two key steps, each passing step would show the cards of other nodes, too briefly to read.
  const isPassing = frame.cursor < (useTargetKeyStep() ?? 0)
  const isStudying = useIsStudying()
  const wrongAnswer = useMemo(() => findCurrentWrongLookupResult(frame), [frame])
  const warning = wrongAnswer && (
    <p className={styles.wrong} role="status" data-wrong-answer={wrongAnswer.key}>
      {describeWrongLookup(wrongAnswer)}
    </p>
  )
  if (aside === undefined) return warning && <div className={styles.notice}>{warning}</div>

  const { x, y, width, height, scale, isBelowRing, cardSize } = aside
  const isFull = isBelowRing || (!kind && height < MIN_HEIGHT_FOR_NOTICE * scale)
  // On a phone, the notice about crashed nodes and the lookup success rate appears in the State pane instead.
  const showsSuccessRate =
    toggles.successRate && !toggles.table && kind !== 'lists' && frame.addresses.some((id) => isNodeCrashed(frame, id))
  const noteCount = facts.filter(({ note }) => note).length
  const notice =
    warning ||
    (showsSuccessRate && !isFull && noteCount <= MAX_NOTES_WITH_NOTICE && (
      <LookupSuccessRateNotice {...{ frame, scenario, broken }} />
    ))
  return (
    <div
      className={`${styles.aside} ${shapes?.scene.box ? styles.onRing : ''}`}
      style={{ left: x, top: y, width, height, '--scale': scale } as CSSProperties}
      data-held={(isPassing && !kind) || undefined}
      data-below-ring={isBelowRing || undefined}
      data-short-aside={cardSize !== 'full' || undefined}
    >
      {/* If there is space for only one thing, a wrong result matters most. */}
      {isFull && warning ? (
        warning
      ) : fingers ? (
        <FingerTablePanel
          view={fingers}
          frame={frame}
          panel={aside}
          canSkip={hasPageControls && !isStudying}
          hasIntervals={toggles.fingerIntervals}
          canExplain={!isStudying}
          notice={notice}
          distances={toggles.distances ? findLookupDistances(frame, 2 ** bits) : undefined}
          finished={
            toggles.distances && clicked === undefined && isFingerTableLong(fingers.table)
              ? findFinishedLookupDistances(frame, 2 ** bits)
              : undefined
          }
        />
      ) : (
        <>
          {kind === 'lists' ? (
            <SuccessorListPanel {...{ frame, focus, ids }} owner={listOwner} />
          ) : kind === 'hopCounts' ? (
            <HopCountHistogram {...{ frame, scenario }} />
          ) : kind === 'load' ? (
            <KeysPerMachineChart world={frame} scenario={scenario} className={styles.load} />
          ) : comparison ? (
            <LookupPathComparisonPanel {...{ comparison, frame, scenario }} />
          ) : shapes && cardSize !== 'compact' && noteCount > 0 ? (
            <ChordOutcomeNotes {...{ facts, shapes, aside }} />
          ) : (
            <HeldChildren isHeld={isPassing}>
              <ChordNodeCards {...{ slots, frame, focus, bits }} size={cardSize} />
            </HeldChildren>
          )}
          {notice && <div className={styles.notice}>{notice}</div>}
        </>
      )}
    </div>
  )
}
