import { ArrowUpRight } from 'lucide-react'
import { useMemo } from 'react'
import type { Address } from '../../../../engine/kernel/role.ts'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { narrationForFrame } from '../../../../scene/caption.ts'
import { formatStepNumber } from '../../../../scene/stepNumber.ts'
import type { ScenarioSource } from '../../../../store/session/openRun.ts'
import { NarrationWithoutAriaLive } from '../../../../ui/narration/Narration.tsx'
import { describeFirstLiveSuccessors } from '../../layout/bestSuccessors.ts'
import { chipStyleForRingNodeStatus } from '../../model/nodeText.ts'
import { formatRingCount, formatRingMembers } from '../../model/ringCycles.ts'
import { getRingNodeStatus } from '../../model/ringSnapshot.ts'
import styles from './ChordVariantColumn.module.css'
import { ChordVariantRing } from './ChordVariantRing.tsx'
import { VariantInvariantList } from './VariantInvariantList.tsx'
import type { VariantRunWithViolations } from './variantComparison.ts'
import {
  type ChordVariantComparison,
  getVariantInvariantStatuses,
  variantStepAtTimelinePosition,
} from './variantComparison.ts'
import { CHORD_VARIANTS, describeChordVariant } from './variants.ts'
import { formatLinkToChordStep } from './variantsUrl.ts'

interface VariantColumnProps {
  comparison: ChordVariantComparison
  /** The index of the variant. */
  index: number
  position: number
  /**
   * Where the scenario came from, such as its built-in name. The "Open this run" link uses this name if the column
   * runs the unmodified scenario.
   */
  source: ScenarioSource
  /** Whether this is the visible column on a narrow screen, which shows one column at a time. */
  chosen: boolean
  onGo: (position: number) => void
}

/** Shows one variant's ring, narration and invariants at a position of the shared timeline. */
export function ChordVariantColumn({ comparison, index, position, source, chosen, onGo }: VariantColumnProps) {
  const { alignment, protocol, scenario } = comparison
  const column = comparison.columns[index] as VariantRunWithViolations
  const { variant, recording, notes } = column
  const cursor = variantStepAtTimelinePosition(comparison, index, position)
  const frame = useMemo(() => recording.frame(cursor), [recording, cursor])

  const waits = alignment.isWaitingAt(index, position)
  const { bits, successors } = column.scenario.config
  // The scenario's summary was written for the variant that the scenario specifies. The other two columns show a
  // description of their variant instead.
  const isOriginalVariant = column.scenario === scenario
  const opening =
    isOriginalVariant && scenario.summary !== '' ? scenario.summary : describeChordVariant(variant, successors)
  const linkSource = isOriginalVariant ? source : { builtIn: undefined }
  const link = formatLinkToChordStep(column.scenario, linkSource, cursor, recording)
  const { length } = recording
  const nodes = useMemo(() => recording.addressesAt(length) as readonly DhtId[], [recording, length])
  const toneOf = (node: Address) =>
    frame.status(node) === undefined ? 'plain' : chipStyleForRingNodeStatus(getRingNodeStatus(frame, node as DhtId))
  const fallbackText = describeFirstLiveSuccessors(frame)
  return (
    <section
      className={`${styles.column} ${waits ? styles.waiting : ''} ${chosen ? styles.chosen : ''}`}
      aria-labelledby={`variant-${variant}`}
      data-variant={variant}
      data-cursor={cursor}
      data-waits={waits || undefined}
    >
      <header className={styles.head}>
        <h2 id={`variant-${variant}`}>{variant}</h2>
        <span className={styles.source} data-aside>
          {CHORD_VARIANTS[index]?.source}
        </span>
        <span className={styles.count}>
          {waits && <span className={styles.waits}>{cursor < length ? 'Waiting' : 'Finished'}</span>}
          <span data-aside>
            Step <b>{formatStepNumber(recording, cursor)}</b> of {formatStepNumber(recording, length)}
            {!recording.complete && ', truncated'}
          </span>
        </span>
        {notes.length > 0 && (
          <p className={styles.notes} data-aside data-adjustments>
            Changes made to run the scenario in this version: {notes.join('; ')}.
          </p>
        )}
      </header>
      <div className={styles.narration}>
        <NarrationWithoutAriaLive sentence={narrationForFrame(frame, protocol, opening)} toneOf={toneOf} />
      </div>
      <ChordVariantRing
        frame={frame}
        nodes={nodes}
        bits={bits}
        label={[`${variant}: ${formatRingCount(frame)}`, fallbackText].filter(Boolean).join('; ')}
        faint={waits}
      />
      <footer className={styles.foot}>
        <p className={styles.rings}>
          <span
            className={styles.members}
            title={fallbackText || 'The rings formed by the pointers from each node to its first live successor'}
          >
            <b>{formatRingCount(frame)}</b> {formatRingMembers(frame)}
          </span>
          {link === undefined ? (
            <span className={styles.source} data-aside>
              This run is too large for a link.
            </span>
          ) : (
            <a
              className={styles.open}
              href={`#${link}`}
              aria-label={`Open this run: the ${variant} version`}
              data-aside
            >
              Open this run
              <ArrowUpRight size={15} />
            </a>
          )}
        </p>
        <VariantInvariantList
          statuses={getVariantInvariantStatuses(comparison, column, frame)}
          places={recording}
          onStep={(step) => onGo(alignment.positionOf(index, step))}
        />
      </footer>
    </section>
  )
}
