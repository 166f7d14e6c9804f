import { useMemo } from 'react'
import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { writeInNotation } from '../../../protocols/dht/notation.ts'
import { outcomeTableOf } from '../../../store/session/conclusionOf.ts'
import { FigureHtmlBox } from '../../../ui/marks/FigureHtmlBox.tsx'
import { HeldChildren } from '../../../ui/stage/HeldChildren.ts'
import { isFingerTableLong } from '../layout/fingerTableLayout.ts'
import type { FingerIndexRange } from '../model/fingerRows.ts'
import { buildFingerTableForPreview } from '../model/fingerTable.ts'
import { findCurrentWrongLookupResult } from '../model/lookupComparison.ts'
import { findFinishedLookupDistances, findLookupDistances } from '../model/lookupDistances.ts'
import { describeWrongLookup } from '../model/wrongLookupResult.ts'
import type { ChordScene } from '../scene.ts'
import type { ChordRun } from '../typedRun.ts'
import { ChordNodeCards } from './ChordNodeCards.tsx'
import { ChordOutcomeNotes } from './ChordOutcomeNotes.tsx'
import styles from './ChordStage.module.css'
import { FingerTablePanel } from './finger-table/FingerTablePanel.tsx'
import { HopCountHistogram } from './HopCountHistogram.tsx'
import { KeysPerMachineChart } from './KeysPerMachineChart.tsx'
import { LookupPathComparisonPanel } from './LookupPathComparisonPanel.tsx'
import { LookupSuccessRateNotice } from './LookupSuccessRateNotice.tsx'
import { useDraggedLookup } from './ring/keyDrag.tsx'
import { SuccessorListPanel } from './successor-lists/SuccessorListPanel.tsx'

/** Three cards and a notice below them need this height. */
const MIN_HEIGHT_FOR_NOTICE = 290
/** Below more notes than this, the notice would look like a further note that has lost its number. */
const MAX_NOTES_WITH_NOTICE = 2

interface ChordAsideProps {
  scene: ChordScene
  opened: ChordRun
  onPointAtFingers(range: FingerIndexRange | undefined): void
}

/** The panel or the node cards beside the ring, and the notice about a wrong result or about crashed nodes. */
export function ChordAside({ scene, opened, onPointAtFingers }: ChordAsideProps) {
  const { frame, focus, toggles, clicked, broken, aside, slots, comparison, hasNotes, holdsCards } = scene
  const {
    panel: kind,
    shapes: { viewport },
  } = scene
  const { scenario } = opened
  const { bits } = scenario.config
  const dragged = useDraggedLookup()
  const isPreview =
    dragged !== undefined && scenario.config.routing === 'finger' && (kind === 'fingers' || kind === 'comparison')
  const fingers = isPreview ? buildFingerTableForPreview(opened.frame, focus, dragged, bits) : scene.fingers
  const showsDistances = toggles.distances && !isPreview && !scene.settled
  // If any fact of the outcome has a note, the notes replace the cards.
  const facts = hasNotes ? outcomeTableOf(opened).rows : []
  const wrongAnswer = useMemo(() => findCurrentWrongLookupResult(frame), [frame])
  const warning = wrongAnswer && (
    <p className={styles.wrong} role="status" data-wrong-answer={wrongAnswer.key}>
      {writeInNotation(describeWrongLookup(wrongAnswer), scenario.config.notation)}
    </p>
  )
  if (aside === undefined) return warning && <div className={styles.notice}>{warning}</div>

  const { height, isBelowRing, cardSize } = aside
  const isFull = isBelowRing || (!kind && height < MIN_HEIGHT_FOR_NOTICE)
  // In a narrow box, the notice about crashed nodes and the lookup success rate appears in the State pane instead.
  const showsSuccessRate =
    toggles.successRate && !toggles.table && kind !== 'lists' && frame.addresses.some((id) => isNodeCrashed(frame, id))
  const noteCount = facts.filter(({ note }) => note).length
  const notice =
    warning ||
    (showsSuccessRate && !isFull && noteCount <= MAX_NOTES_WITH_NOTICE && (
      <LookupSuccessRateNotice {...{ frame, scenario, broken }} />
    ))
  return (
    <FigureHtmlBox
      rect={aside}
      className={`${styles.aside} ${viewport.box ? styles.onRing : ''}`}
      data-held={holdsCards || undefined}
      data-below-ring={isBelowRing || undefined}
      data-short-aside={cardSize !== 'full' || undefined}
    >
      {/* If there is space for only one thing, a wrong result matters most. */}
      {isFull && warning && !isPreview ? (
        warning
      ) : fingers ? (
        <FingerTablePanel
          view={fingers}
          onPoint={onPointAtFingers}
          frame={frame}
          panel={aside}
          hasIntervals={toggles.fingerIntervals}
          notice={!isPreview && notice}
          distances={showsDistances ? findLookupDistances(frame, 2 ** bits) : undefined}
          finished={
            showsDistances && clicked === undefined && isFingerTableLong(fingers.table)
              ? findFinishedLookupDistances(frame, 2 ** bits)
              : undefined
          }
        />
      ) : (
        <>
          {kind === 'lists' ? (
            <SuccessorListPanel {...{ frame, focus }} ids={viewport.snapshot.ids} owner={scene.listOwner} />
          ) : kind === 'hopCounts' ? (
            <HopCountHistogram {...{ frame, scenario }} />
          ) : kind === 'load' ? (
            <KeysPerMachineChart world={frame} scenario={scenario} className={styles.load} />
          ) : comparison ? (
            <LookupPathComparisonPanel {...{ comparison, frame, scenario }} />
          ) : cardSize !== 'compact' && noteCount > 0 ? (
            <ChordOutcomeNotes {...{ facts, scene, aside }} />
          ) : (
            <HeldChildren isHeld={holdsCards}>
              <ChordNodeCards {...{ slots, frame, focus, bits, aside }} />
            </HeldChildren>
          )}
          {notice && <div className={styles.notice}>{notice}</div>}
        </>
      )}
    </FigureHtmlBox>
  )
}
